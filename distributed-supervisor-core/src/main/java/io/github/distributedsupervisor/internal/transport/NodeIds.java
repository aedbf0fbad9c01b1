package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/** Converts node ids between text and UUID, and caches the results, because each message contains one. */
public final class NodeIds {

    private static final int MANY = 1_000;

    private static final ConcurrentMap<String, UUID> BY_TEXT = new ConcurrentHashMap<>();
    private static final ConcurrentMap<UUID, String> BY_ID = new ConcurrentHashMap<>();

    private NodeIds() {}

    static UUID parse(String text) {
        UUID known = BY_TEXT.get(text);
        return known != null ? known : remember(BY_TEXT, text, UUID.fromString(text));
    }

    static void write(String text, ObjectDataOutput out) throws IOException {
        UUID id = parse(text);
        out.writeLong(id.getMostSignificantBits());
        out.writeLong(id.getLeastSignificantBits());
    }

    static String read(ObjectDataInput in) throws IOException {
        return textOf(new UUID(in.readLong(), in.readLong()));
    }

    public static String textOf(UUID id) {
        String known = BY_ID.get(id);
        return known != null ? known : remember(BY_ID, id, id.toString());
    }

    private static <K, V> V remember(ConcurrentMap<K, V> cache, K key, V value) {
        if (cache.size() >= MANY) {
            cache.clear(); // over a long time, any number of members can join and leave
        }
        cache.put(key, value);
        return value;
    }
}
