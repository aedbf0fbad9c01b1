package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.support.LogText;
import java.lang.reflect.Type;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Refuses the events and durable messages that would not arrive whole. Any thread. */
final class DurableRules {

    private static final Logger LOG = LogText.logger(DurableRules.class);

    private final GraphCodec graphs;
    private final AllowedTypes allowed;

    DurableRules(GraphCodec graphs, AllowedTypes allowed) {
        this.graphs = graphs;
        this.allowed = allowed;
    }

    DurableCheck newCheck(List<Class<?>> ownClasses) {
        return new DurableCheck(type -> allowed.sharesPackage(type, ownClasses), graphs, problem -> {
            throw new Unfit(problem);
        });
    }

    void checkEvent(Type event) {
        String problem;
        try {
            problem = new StateInspection(graphs.durableWays, this::problemOfDeclared).problemOf(event);
        } catch (TypeNotPresentException | LinkageError e) {
            LOG.debug("the event {} names a missing class, so it is only checked when it is published", event, e);
            return;
        }
        if (problem != null) {
            throw new InvalidMessageException(Refusals.forDurable(problem), null);
        }
    }

    /** Also refuses an interface of a library that is not allowed, because its objects are usually of that library. */
    private @Nullable String problemOfDeclared(Class<?> type) {
        String problem = DurableCheck.problemOf(type);
        if (problem != null) {
            return problem;
        }
        return Layout.isOfJdk(type) || graphs.durableWays.allows(type) ? null : Refusals.ofClass(type.getName());
    }
}
