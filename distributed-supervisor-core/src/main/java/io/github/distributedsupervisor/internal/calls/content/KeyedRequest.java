package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.spi.MessageCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Tells a repetition from another call with the same request key. A receipt has the {@link #hash} of the method and its
 * arguments, and may have {@link #details}: who has made the call, and the {@link FieldHashes}.
 */
public final class KeyedRequest {

    /** Limits the combinations of former names that are tried. */
    private static final int MOST_NAMINGS = 64;

    private static final Pattern CLASS_IN_SIGNATURE = Pattern.compile("(?<=[(,]|\\[L)[^(),;\\[]+");

    private final OnceMethod method;
    private final @Nullable Object[] call;
    private final Map<String, Long> caller = new HashMap<>();
    private final MessageCodec codec;
    private final long hash;

    /** The names under which receipts have the tenant; none in an application without tenants. */
    private final Set<String> ofTenant;

    /** For whom an earlier call was made. */
    public enum Tenant {
        /** For the tenant of this call, or that is not known. */
        SAME,
        NONE,
        OTHER
    }

    /**
     * @param call the signature, then the arguments
     * @param identities who makes the call, by the name of each context
     */
    public KeyedRequest(
            OnceMethod method,
            @Nullable Object[] call,
            Map<String, @Nullable Object> identities,
            Set<String> ofTenant,
            MessageCodec codec) {
        this.ofTenant = ofTenant;
        this.method = method;
        this.call = call;
        this.codec = codec;
        ValueHash values = new ValueHash(codec);
        this.hash = values.of(call);
        identities.forEach((context, identity) -> caller.put(context, values.of(identity)));
    }

    public long hash() {
        return hash;
    }

    /** Empty when there are none. The bytes are stored. */
    public byte[] details(boolean withFields) {
        byte[] fields = withFields ? new FieldHashes(call, codec).toBytes() : new byte[0];
        if (caller.isEmpty() && fields.length == 0) {
            return fields;
        }
        byte[] details = new byte[1 + caller.size() * (Integer.BYTES + Long.BYTES) + fields.length];
        ByteBuffer out = ByteBuffer.wrap(details).put((byte) caller.size());
        caller.forEach((context, identity) -> out.putInt(context.hashCode()).putLong(identity));
        out.put(fields);
        return details;
    }

    /** The hash of this call's tenant; empty in an application without tenants. */
    public Optional<Long> tenant() {
        return ofTenant.stream().map(caller::get).filter(Objects::nonNull).findFirst();
    }

    public Tenant tenantIn(byte[] details) {
        Map<String, Long> other = otherIdentitiesIn(ByteBuffer.wrap(details));
        other.keySet().retainAll(ofTenant);
        if (other.isEmpty()) {
            return Tenant.SAME;
        }
        return other.containsValue(new ValueHash(codec).of(null)) ? Tenant.NONE : Tenant.OTHER;
    }

    /** Reads who has made an earlier call, and returns what differs from this caller. */
    private Map<String, Long> otherIdentitiesIn(ByteBuffer details) {
        Map<String, Long> other = new TreeMap<>();
        for (int left = details.hasRemaining() ? details.get() : 0; left > 0; left--) {
            int name = details.getInt();
            long identity = details.getLong();
            caller.forEach((context, own) -> {
                if (context.hashCode() == name && own != identity) {
                    other.put(context, identity);
                }
            });
        }
        return other;
    }

    /** Describes the earlier call with this hash and these details; null when this call repeats it. Its tenant does not count. */
    public @Nullable String differenceFrom(long earlierHash, byte[] details) {
        ByteBuffer in = ByteBuffer.wrap(details);
        for (String context : otherIdentitiesIn(in).keySet()) {
            if (!ofTenant.contains(context)) {
                return "a call with another value of the context '" + context + "', such as another user";
            }
        }
        byte[] fields = new byte[in.remaining()];
        in.get(fields);
        boolean same = hash == earlierHash
                || new FieldHashes(call, codec).matchAfterChange(fields)
                || matchesUnderOtherNames(earlierHash);
        return same ? null : "a call with another method or other arguments";
    }

    /** For a call through another interface, and for receipts without the hashes of their fields, as those of 0.3.0. */
    private boolean matchesUnderOtherNames(long earlierHash) {
        List<List<String>> choices = new ArrayList<>();
        for (int attempt = 0; attempt < MOST_NAMINGS; attempt++) {
            int number = attempt;
            if (hashWith(names -> choose(names, choices, number)) == earlierHash) {
                return true;
            }
            if (attempt + 1 >= choices.stream().mapToDouble(List::size).reduce(1, (a, b) -> a * b)) {
                break;
            }
        }
        return false;
    }

    /** Each part with several names is one digit of the attempt's number. The first attempt takes a former name for all. */
    private static String choose(List<String> names, List<List<String>> choices, int attempt) {
        if (names.size() > 1 && !choices.contains(names)) {
            choices.add(names);
        }
        int digits = attempt;
        for (int i = 0; i < choices.indexOf(names); i++) {
            digits /= choices.get(i).size();
        }
        return names.get((digits + 1) % names.size());
    }

    private long hashWith(Function<List<String>, String> naming) {
        String signature = method.signatures().isEmpty() ? String.valueOf(call[0]) : naming.apply(method.signatures());
        @Nullable Object[] renamed = call.clone();
        renamed[0] = CLASS_IN_SIGNATURE
                .matcher(signature)
                .replaceAll(type -> Matcher.quoteReplacement(naming.apply(new Names(codec).ofClass(type.group()))));
        return new ValueHash(codec, naming).of(renamed);
    }
}
