package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.Defaults;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.support.LogText;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Refuses the events and durable messages that would not arrive whole, or warns once of each cause. Any thread. */
final class DurableRules {

    private static final Logger LOG = LogText.logger(DurableRules.class);

    private final GraphCodec graphs;
    private final AllowedTypes allowed;
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    DurableRules(GraphCodec graphs, AllowedTypes allowed) {
        this.graphs = graphs;
        this.allowed = allowed;
    }

    DurableCheck newCheck(String receiver, List<Class<?>> ownClasses, Defaults defaults) {
        return new DurableCheck(type -> allowed.sharesPackage(type, ownClasses), graphs, problem -> {
            if (defaults.includes(Defaults.V0_6)) {
                throw new Unfit(problem);
            }
            if (reported.add(problem)) {
                LOG.warn(
                        "a value for {} may arrive incomplete: {}. It is refused with"
                                + " distributed-supervisor.defaults=v0.6",
                        receiver,
                        problem);
            }
        });
    }

    void checkEvent(Type event, String receiver, Defaults defaults) {
        String problem;
        try {
            problem = new StateInspection(graphs.durableWays, this::problemOfDeclared).problemOf(event);
        } catch (TypeNotPresentException | LinkageError e) {
            LOG.debug("the event of {} names a missing class, so it is only checked when it is published", receiver, e);
            return;
        }
        if (problem == null) {
            return;
        }
        if (defaults.includes(Defaults.V0_6)) {
            throw new InvalidMessageException(Refusals.forDurable(problem), null);
        }
        LOG.warn(
                "{} takes an event that cannot be saved whole: {}. The start fails with"
                        + " distributed-supervisor.defaults=v0.6",
                receiver,
                Refusals.forDurable(problem));
    }

    /** Also refuses an interface of a library that is not allowed, because its objects are usually of that library. */
    private @Nullable String problemOfDeclared(Class<?> type) {
        String problem = DurableCheck.problemOf(type);
        if (problem != null) {
            reported.add(problem); // so that the first event does not repeat the warning of the start
            return problem;
        }
        return Layout.isOfJdk(type) || graphs.durableWays.allows(type) ? null : Refusals.ofClass(type.getName());
    }
}
