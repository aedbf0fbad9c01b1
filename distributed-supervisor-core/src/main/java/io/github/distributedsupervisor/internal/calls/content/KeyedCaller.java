package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.spi.MessageCodec;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Who makes a call with a request key. A receipt has a hash for each context that identifies a caller. */
public final class KeyedCaller {

    /** For whom an earlier call was made. */
    public enum Tenant {
        SAME,
        OTHER,
        /** Its caller had none. */
        NONE,
        /** Its application had no tenants, or this one has none. */
        UNKNOWN
    }

    private final Map<String, Long> hashes = new HashMap<>();
    private final Set<String> ofTenant;
    private final MessageCodec codec;

    /**
     * @param identities by the name of each context
     * @param ofTenant the names under which receipts have the tenant
     */
    public KeyedCaller(Map<String, @Nullable Object> identities, Set<String> ofTenant, MessageCodec codec) {
        this.ofTenant = ofTenant;
        this.codec = codec;
        identities.forEach((context, identity) -> hashes.put(context, new ValueHash(codec).of(identity)));
    }

    boolean isUnknown() {
        return hashes.isEmpty();
    }

    /** Begins the details of a receipt. The bytes are stored. */
    byte[] toBytes() {
        ByteBuffer out = ByteBuffer.allocate(1 + hashes.size() * (Integer.BYTES + Long.BYTES))
                .put((byte) hashes.size());
        hashes.forEach((context, identity) -> out.putInt(context.hashCode()).putLong(identity));
        return out.array();
    }

    /** The hash of the tenant, or of its absence; empty in an application without tenants. */
    public Optional<Long> tenant() {
        return ofTenant.stream().map(hashes::get).filter(Objects::nonNull).findFirst();
    }

    public Tenant tenantIn(byte[] details) {
        Map<String, Long> earlier = read(ByteBuffer.wrap(details));
        earlier.keySet().retainAll(ofTenant);
        if (earlier.isEmpty()) {
            return Tenant.UNKNOWN;
        }
        if (hashes.entrySet().containsAll(earlier.entrySet())) {
            return Tenant.SAME;
        }
        return earlier.containsValue(new ValueHash(codec).of(null)) ? Tenant.NONE : Tenant.OTHER;
    }

    /** Reads who has made an earlier call, and returns a context in which that differs. The tenant does not count. */
    Optional<String> differenceIn(ByteBuffer details) {
        return read(details).entrySet().stream()
                .filter(earlier -> !ofTenant.contains(earlier.getKey())
                        && !hashes.entrySet().contains(earlier))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** The hashes of those contexts that this caller has too. */
    private Map<String, Long> read(ByteBuffer details) {
        Map<String, Long> earlier = new TreeMap<>();
        for (int left = details.hasRemaining() ? details.get() : 0; left > 0; left--) {
            int name = details.getInt();
            long identity = details.getLong();
            hashes.keySet().stream()
                    .filter(context -> context.hashCode() == name)
                    .forEach(context -> earlier.put(context, identity));
        }
        return earlier;
    }
}
