package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.codec.StateCodec.Decoded;
import io.github.distributedsupervisor.internal.codec.Worker.Written;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import org.apache.fory.exception.ForyException;
import org.jspecify.annotations.Nullable;

/** Writes and reads format 7. Its bytes begin with {@link #MARK} and the number of the format. Any thread. */
final class GraphCodec implements Copies {

    /** Stands for this codec. Fory's own bytes begin with a small number, and simple values with 0xF0 to 0xF5. */
    static final byte MARK = (byte) 0xF7;

    static final byte FORMAT = 7;

    private static final int KEPT_WORKERS = 32;
    /** So that no two places share a cache line. */
    private static final int APART = 16;

    private final ClassLoader loader;
    private final AllowedTypes allowed;
    private final Classes classes;
    final Ways ways;
    /** For events and durable messages, which can contain {@link WebValues} too. */
    final Ways durableWays;
    /** Shared by all threads, because a worker is expensive and there may be a thread for each child. */
    private final AtomicReferenceArray<@Nullable Worker> idle = new AtomicReferenceArray<>(KEPT_WORKERS * APART);

    GraphCodec(ClassLoader loader, AllowedTypes allowed) {
        this.loader = loader;
        this.allowed = allowed.withWebValues();
        this.classes = new Classes(new Renames(loader), this.allowed, this);
        this.ways = new Ways(allowed, classes);
        this.durableWays = new Ways(this.allowed, classes);
    }

    Classes classes() {
        return classes;
    }

    @Override
    public @Nullable Object of(@Nullable Object value) {
        if (value == null || Types.isSimple(value)) {
            return value;
        }
        // the value has been read, perhaps from an event, so all that a reader takes must be written
        Purpose unchecked = Purpose.ofDurable(new DurableCheck(type -> false, this, why -> {}));
        return decode(encode(value, unchecked, SizeLimits.NONE, Changes.OF_COPY), Changes.OF_COPY, null)
                .value();
    }

    @Override
    public boolean areSame(@Nullable Object one, @Nullable Object other) {
        return new Comparison(allowed, written -> null).of(one, other) == null;
    }

    /** Encodes a value, and refuses it if it would arrive changed. */
    byte[] encode(Object value, Purpose purpose, SizeLimits limits) {
        return encode(value, purpose, limits, Changes.OF_STATE);
    }

    private byte[] encode(Object value, Purpose purpose, SizeLimits limits, Changes changes) {
        try {
            return withWorker(worker -> encode(worker, value, purpose, limits, changes));
        } catch (Throwable e) {
            throw Failures.of(
                    "cannot encode "
                            + (purpose.durable() == null ? value.getClass().getTypeName() : "it"),
                    e);
        }
    }

    private static byte[] encode(Worker worker, Object value, Purpose purpose, SizeLimits limits, Changes changes) {
        Function<Set<Class<?>>, Written> write = byFields -> worker.write(value, byFields, purpose, changes);
        Written first = write.apply(Set.of());
        Written written = first.difference() == null ? first : mended(first, write, purpose.limitIn(limits));
        Difference difference = written.difference();
        String refusal = difference == null ? null : changes.refusalOf(difference.asChange(value.getClass()));
        if (refusal != null && isAtRest(first, write)) {
            throw new Unfit(refusal);
        }
        return written.bytes();
    }

    /** Writes classes whose {@code writeReplace} loses something by their fields instead, which every reader understands. */
    private static Written mended(Written first, Function<Set<Class<?>>, Written> write, int limit) {
        Written best = first;
        Set<Class<?>> byFields = new HashSet<>();
        for (Class<?> replacer = replacerOf(best);
                replacer != null && byFields.add(replacer);
                replacer = replacerOf(best)) {
            try {
                Written next = write.apply(byFields);
                best = next.bytes().length <= limit ? next : best;
            } catch (RuntimeException e) {
                break; // the fields contain something that cannot be written
            }
        }
        return best;
    }

    /** A value that another thread changes meanwhile, such as a counter, differs from its copy although nothing is lost. */
    private static boolean isAtRest(Written first, Function<Set<Class<?>>, Written> write) {
        Written second = write.apply(Set.of());
        return second.difference() != null
                && (Arrays.equals(first.bytes(), second.bytes())
                        || Arrays.equals(second.bytes(), write.apply(Set.of()).bytes()));
    }

    private static @Nullable Class<?> replacerOf(Written written) {
        Difference difference = written.difference();
        Layout culprit = difference == null ? null : difference.culprit();
        return culprit == null ? null : culprit.hooks.optionalReplacer();
    }

    Decoded decode(byte[] bytes, Changes changes, @Nullable FoundFields found) {
        try {
            if (bytes[1] != FORMAT) {
                throw new Unfit("this node cannot read values of format " + bytes[1] + "; upgrade it");
            }
            return withWorker(worker -> worker.read(bytes, changes, found));
        } catch (Throwable e) {
            throw Failures.of("cannot decode a message", e);
        }
    }

    /** Damaged bytes can leave a wrong type in Fory's caches. So after such a failure a new worker tries, and stays if it succeeds. */
    private <T> T withWorker(Function<Worker, T> work) {
        Worker worker = take();
        try {
            return work.apply(worker);
        } catch (RuntimeException e) {
            ForyException cause = Failures.causeOf(e, ForyException.class);
            if (cause == null || cause.getClass() != ForyException.class) {
                throw e;
            }
            Worker fresh = new Worker(loader, allowed, ways, durableWays, classes);
            T result = work.apply(fresh);
            worker = fresh;
            return result;
        } finally {
            giveBack(worker);
        }
    }

    private Worker take() {
        for (int i = 0; i < KEPT_WORKERS; i++) {
            int place = place(i);
            Worker worker = idle.get(place) == null ? null : idle.getAndSet(place, null);
            if (worker != null) {
                return worker;
            }
        }
        return new Worker(loader, allowed, ways, durableWays, classes);
    }

    /** Each thread begins at a place of its own, so it usually gets the worker that it had. */
    private static int place(int attempt) {
        return Math.floorMod(Thread.currentThread().getId() + attempt, KEPT_WORKERS) * APART;
    }

    private void giveBack(Worker worker) {

        for (int i = 0; i < KEPT_WORKERS; i++) {
            if (idle.compareAndSet(place(i), null, worker)) {
                return;
            }
        }
    }
}
