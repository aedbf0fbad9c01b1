package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.spi.MessageCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
    private final KeyedCaller caller;
    private final MessageCodec codec;
    private final long hash;

    /** @param call the signature, then the arguments */
    public KeyedRequest(OnceMethod method, @Nullable Object[] call, KeyedCaller caller, MessageCodec codec) {
        this.method = method;
        this.call = call;
        this.caller = caller;
        this.codec = codec;
        this.hash = new ValueHash(codec).of(call);
    }

    public KeyedCaller caller() {
        return caller;
    }

    public long hash() {
        return hash;
    }

    /** Empty when there are none. The bytes are stored. */
    public byte[] details(boolean withFields) {
        byte[] fields = withFields ? new FieldHashes(call, codec).toBytes() : new byte[0];
        if (caller.isUnknown() && fields.length == 0) {
            return fields;
        }
        byte[] who = caller.toBytes();
        return ByteBuffer.allocate(who.length + fields.length)
                .put(who)
                .put(fields)
                .array();
    }

    /** Describes the earlier call with this hash and these details; null when this call repeats it. Its tenant does not count. */
    public @Nullable String differenceFrom(long earlierHash, byte[] details) {
        ByteBuffer in = ByteBuffer.wrap(details);
        Optional<String> context = caller.differenceIn(in);
        if (context.isPresent()) {
            return "a call with another value of the context '" + context.get() + "', such as another user";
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
