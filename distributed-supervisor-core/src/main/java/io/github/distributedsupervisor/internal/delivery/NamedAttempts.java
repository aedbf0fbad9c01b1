package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.delivery.EventReads.Event;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The answer in which a node names the attempts that it runs. It has the key of each event, under the id of the first event
 * of its attempt and its own. So a batch counts once.
 */
final class NamedAttempts {

    private NamedAttempts() {}

    static NodeReply toReply(Collection<List<Event>> attempts) {
        Map<String, Long> keys = new HashMap<>();
        for (List<Event> events : attempts) {
            events.forEach(event -> keys.put(events.get(0).id() + "/" + event.id(), event.key()));
        }
        return NodeReply.collected(keys);
    }

    /** For each attempt, the keys of its events by their ids. */
    static Collection<Map<Long, Long>> in(NodeReply reply) {
        Map<String, Map<Long, Long>> attempts = new HashMap<>();
        reply.incarnations().forEach((name, key) -> {
            int slash = name.indexOf('/');
            attempts.computeIfAbsent(name.substring(0, slash), first -> new HashMap<>())
                    .put(Long.parseLong(name.substring(slash + 1)), key);
        });
        return attempts.values();
    }
}
