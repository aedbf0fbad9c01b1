package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.internal.bridge.Inventory;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The part of an answer to COUNT that describes the types of a node. Readers of counts skip it, as no status has these numbers. */
public final class TypeReplies {

    private static final String ON_DEMAND = "1001:";
    private static final String HANDLED = "1002:";

    /** A node of 0.7.0 takes an answer without it for incomplete. */
    private static final String TELLS = "1003:";

    private TypeReplies() {}

    public static Map<String, Long> of(ChildTypes types) {
        Map<String, Long> numbers = new HashMap<>(Map.of(TELLS, 1L));
        types.known().forEach(type -> numbers.put(ON_DEMAND + type, types.startsOnDemand(type + ":") ? 1L : 0L));
        types.handledEvents().forEach((listener, events) -> numbers.put(HANDLED + listener, events));
        return numbers;
    }

    /** Combines the replies. With {@code allAnswered}, there is one of each node. */
    public static Inventory.Types read(Map<SupervisorNode, NodeReply> replies, boolean allAnswered) {
        Set<String> all = new TreeSet<>();
        Set<String> onDemand = new TreeSet<>();
        Map<String, Map<String, Long>> handled = new HashMap<>();
        replies.forEach((node, reply) -> reply.incarnations().forEach((key, number) -> {
            String type = key.substring(key.indexOf(':') + 1);
            if (key.startsWith(ON_DEMAND)) {
                all.add(type);
                if (number > 0) {
                    onDemand.add(type);
                }
            } else if (key.startsWith(HANDLED)) {
                handled.computeIfAbsent(node.id(), id -> new HashMap<>()).put(type, number);
            }
        }));
        replies.keySet().forEach(node -> handled.putIfAbsent(node.id(), Map.of()));
        return new Inventory.Types(all, onDemand, handled, allAnswered);
    }
}
