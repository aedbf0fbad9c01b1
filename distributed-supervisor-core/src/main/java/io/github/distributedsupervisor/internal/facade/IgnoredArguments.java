package io.github.distributedsupervisor.internal.facade;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.internal.decisions.SpecChanges;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/**
 * Warns once for each type when {@code getOrStart} finds a child with other arguments. A child outlasts deployments, so a
 * changed setting would otherwise not reach it, without a message.
 */
final class IgnoredArguments {

    private static final Logger LOG = LogText.logger(IgnoredArguments.class);

    private final ChildTypes types;
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    IgnoredArguments(ChildTypes types) {
        this.types = types;
    }

    void compare(ChildSpec wanted, StoredSpec present) {
        try {
            if (counts(wanted) && SpecChanges.surelyHaveOtherArguments(types.stored(wanted, present.name()), present)) {
                report(wanted, present.name());
            }
        } catch (RuntimeException e) {
            LOG.debug("cannot compare the arguments of child '{}'", present.name(), e); // its caller needs no new child
        }
    }

    void report(ChildSpec wanted, String name) {
        if (counts(wanted) && reported.add(wanted.type())) {
            LOG.warn(
                    "getOrStart has found child '{}' with other arguments, which it keeps, also after a deployment. If it"
                            + " should get the new ones, call update(spec), or declare the child with a ChildSpec bean. This is"
                            + " logged only once for the type '{}'",
                    name,
                    wanted.type());
        }
    }

    private boolean counts(ChildSpec wanted) {
        return !wanted.arguments().isEmpty() && !reported.contains(wanted.type());
    }
}
