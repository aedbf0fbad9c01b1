package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.bridge.LinkedNames;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.presence.Presences;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Says which names are kept for children.
 *
 * @param runsElsewhere whether another node has a type
 */
public record ChildNames(ChildTypes types, Predicate<String> runsElsewhere) implements Presences.Types {

    @Override
    public @Nullable String whyOfChildren(String name) {
        String type = MessageTable.typeOf(name);
        if (LinkedNames.isLinked(name)) {
            return "such names belong to linked children";
        }
        if (types.declares(name)) {
            return "the application declares a child with that name";
        }
        boolean mayStart = types.startsOnDemand(name)
                || isEntity(type)
                || (!type.isEmpty() && !types.knows(type) && runsElsewhere.test(type));
        return mayStart ? "such names belong to the children of the type '" + type + "'" : null;
    }

    @Override
    public boolean isEntity(String type) {
        return types.classOf(type)
                .filter(found -> ChildClass.of(found).entity())
                .isPresent();
    }
}
