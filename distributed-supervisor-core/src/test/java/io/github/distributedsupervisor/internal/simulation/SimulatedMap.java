package io.github.distributedsupervisor.internal.simulation;

import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.query.PartitionPredicate;
import com.hazelcast.query.Predicate;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Simulates the map of the records. Repeats a request until the owner of the partition can answer. */
final class SimulatedMap implements SimulatedHazelcast.Answers {

    private static final long AGAIN = 100;
    /** After this time, nobody waits for an answer any more. */
    private static final long LONGEST = 3_000;

    private final SimulatedNode node;
    private final Simulation simulation;

    SimulatedMap(SimulatedNode node, Simulation simulation) {
        this.node = node;
        this.simulation = simulation;
    }

    @Override
    @SuppressWarnings("unchecked")
    public Object answer(String method, Object[] arguments) {
        return switch (method) {
            case "getAsync" -> read((String) arguments[0]);
            case "submitToKey" -> process((String) arguments[0], (EntryProcessor<String, Object, Object>) arguments[1]);
            case "values" -> values((Predicate<String, Object>) arguments[0]);
            case "keySet" -> names((Predicate<String, Object>) arguments[0]);
            case "getAll" -> all((Set<String>) arguments[0]);
            case "clear" -> {
                simulation.grid.clusterOf(node).clearMap();
                yield null;
            }
            default -> throw new UnsupportedOperationException(method);
        };
    }

    private CompletableFuture<Object> read(String name) {
        simulation.unrest.access(Unrest.Access.MAP_READ, name);
        CompletableFuture<Object> answer = new CompletableFuture<>();
        atOwner(name, owner -> owner.store().value(name), answer, false, simulation.now() + LONGEST);
        return answer;
    }

    private CompletableFuture<Object> process(String name, EntryProcessor<String, Object, Object> processor) {
        CompletableFuture<Object> answer = new CompletableFuture<>();
        simulation.unrest.access(Unrest.Access.MAP_WRITE, name);
        Function<SimulatedNode, Object> change = owner -> {
            if (processor instanceof HazelcastInstanceAware aware) {
                aware.setHazelcastInstance(owner.hazelcast().instance());
            }
            Object outcome = owner.store().process(name, processor);
            simulation.trace(node.id(), "asked to write:", owner.store().read(name));
            simulation.grid.backUp(name, owner);
            return outcome;
        };
        if (node.storeCalls().blocking()) {
            answer.complete(change.apply(ownerOf(name)));
        } else {
            atOwner(name, change, answer, true, simulation.now() + LONGEST);
        }
        return answer;
    }

    private void atOwner(
            String name,
            Function<SimulatedNode, Object> action,
            CompletableFuture<Object> answer,
            boolean writes,
            long until) {
        node.after(simulation.network.hop(), () -> {
            SimulatedNode owner = simulation.grid.reachableOwner(node, Simulation.partitionOf(name));
            if (owner == null) {
                if (simulation.now() < until) {
                    node.after(AGAIN, () -> atOwner(name, action, answer, writes, until));
                }
                return;
            }
            Object result = action.apply(owner);
            boolean lost = (writes
                            && simulation.uses(Mitigation.CHECKPOINT_BACKUPS)
                            && simulation.grid.missesBackups(name, owner))
                    || (!simulation.calm() && simulation.chance(2));
            if (!lost) {
                node.after(simulation.network.hop(), () -> answer.complete(result));
            }
        });
    }

    private Collection<Object> values(Predicate<String, Object> condition) {
        return all(names(condition)).values();
    }

    /** Returns the names in the partitions of the condition. If it has none, returns all names that match it. */
    private Set<String> names(Predicate<String, Object> condition) {
        boolean[] wanted = new boolean[Simulation.PARTITIONS];
        boolean all = !(condition instanceof PartitionPredicate);
        if (condition instanceof PartitionPredicate<String, Object> some) {
            some.getPartitionKeys().forEach(key -> wanted[Simulation.partitionOf((String) key)] = true);
        }
        Set<String> names = new LinkedHashSet<>();
        for (String name : simulation.names) {
            Object value = all || wanted[Simulation.partitionOf(name)] ? value(name) : null;
            if (value != null && (!all || condition.apply(Map.entry(name, value)))) {
                names.add(name);
            }
        }
        return names;
    }

    private Map<String, Object> all(Set<String> names) {
        Map<String, Object> all = new HashMap<>();
        for (String name : names) {
            Object value = value(name);
            if (value != null) {
                all.put(name, value);
            }
        }
        return all;
    }

    private Object value(String name) {
        return ownerOf(name).store().value(name);
    }

    private SimulatedNode ownerOf(String name) {
        SimulatedNode owner = simulation.grid.reachableOwner(node, Simulation.partitionOf(name));
        if (owner == null) {
            throw SimulatedTransport.NO_ANSWER;
        }
        return owner;
    }
}
