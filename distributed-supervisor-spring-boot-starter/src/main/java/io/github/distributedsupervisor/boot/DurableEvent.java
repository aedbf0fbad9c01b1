package io.github.distributedsupervisor.boot;

import io.github.distributedsupervisor.internal.bridge.CurrentEvent;
import io.github.distributedsupervisor.internal.bridge.Numbered;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tells a {@link DurableEventListener} about the event that it is handling.
 *
 * @since 0.5.0
 */
public final class DurableEvent {

    private static final ThreadLocal<@Nullable String> GIVEN = new ThreadLocal<>();

    private static final ThreadLocal<@Nullable List<String>> GIVEN_IDS = new ThreadLocal<>();

    private static final ThreadLocal<@Nullable Numbered> GIVEN_ATTEMPT = new ThreadLocal<>();

    private DurableEvent() {}

    /**
     * A direct call of a listener's method.
     *
     * @param <E> what the method throws
     * @since 0.6.0
     */
    @FunctionalInterface
    public interface Call<E extends Throwable> {

        /**
         * Calls the method.
         *
         * @throws E when the method does
         */
        void run() throws E;
    }

    /**
     * Supplies the {@link #id} while a unit test calls a listener on this thread. An event that a supervisor delivers
     * keeps its own id.
     *
     * @param id what {@link #id} returns
     * @param call calls the listener
     * @param <E> what the listener throws
     * @throws E when the listener does
     * @since 0.6.0
     */
    public static <E extends Throwable> void withId(String id, Call<E> call) throws E {
        String outer = GIVEN.get();
        GIVEN.set(Objects.requireNonNull(id, "id"));
        try {
            call.run();
        } finally {
            GIVEN.set(outer);
        }
    }

    /**
     * An id that is the same for each attempt, and differs for each event and listener. Give it to another system as an idempotency key.
     *
     * @return a UUID
     * @throws IllegalStateException on a thread that is not handling a durable event, or is handling a batch
     */
    public static String id() {
        if (CurrentEvent.idsOfBatch() != null) {
            throw new IllegalStateException(
                    "a batch has no id, because a retry has other events together. Use DurableEvent.ids()");
        }
        String delivered = CurrentEvent.id();
        String id = delivered != null ? delivered : GIVEN.get();
        if (id == null) {
            throw outsideListener("id", "withId");
        }
        return id;
    }

    /**
     * The {@link #id} of each event of a {@linkplain DurableEventListener#batchSize batch}.
     *
     * @return the ids, in the order in which the method has got its list
     * @throws IllegalStateException on a thread that is not handling a durable event
     * @since 0.7.0
     */
    public static List<String> ids() {
        List<String> ids = CurrentEvent.id() != null ? CurrentEvent.idsOfBatch() : GIVEN_IDS.get();
        return ids != null ? ids : List.of(id());
    }

    /**
     * Like {@link #withId}, for the {@link #ids} of a batch.
     *
     * @param ids what {@link #ids} returns
     * @param call calls the listener
     * @param <E> what the listener throws
     * @throws E when the listener does
     * @since 0.7.0
     */
    public static <E extends Throwable> void withIds(List<String> ids, Call<E> call) throws E {
        List<String> outer = GIVEN_IDS.get();
        GIVEN_IDS.set(List.copyOf(ids));
        try {
            call.run();
        } finally {
            GIVEN_IDS.set(outer);
        }
    }

    /**
     * Supplies the {@link #attempt} and {@link #isLastAttempt} while a unit test calls a listener on this thread.
     *
     * @param attempt what {@link #attempt} returns, at least 1
     * @param last what {@link #isLastAttempt} returns
     * @param call calls the listener
     * @param <E> what the listener throws
     * @throws E when the listener does
     * @since 0.7.0
     */
    public static <E extends Throwable> void withAttempt(int attempt, boolean last, Call<E> call) throws E {
        if (attempt < 1) {
            throw new IllegalArgumentException("the first attempt has the number 1, so there is none with " + attempt);
        }
        Numbered outer = GIVEN_ATTEMPT.get();
        GIVEN_ATTEMPT.set(new Numbered.Given(attempt, last));
        try {
            call.run();
        } finally {
            GIVEN_ATTEMPT.set(outer);
        }
    }

    /**
     * The number of this attempt, which is 1 for the first. It grows with each failure, also with a {@code RetryLaterException} or a
     * conflict that {@code max-attempts} does not count. An attempt that a stop or the loss of its node has ended is repeated
     * with the same number, and an operator's retry begins at 1 again.
     *
     * @return the number
     * @throws IllegalStateException on a thread that is not handling a durable event
     * @since 0.7.0
     */
    public static int attempt() {
        return current("attempt").number();
    }

    /**
     * Whether the event has reached {@code max-attempts} or {@code retry-later-limit}, so that a failure of that kind now makes it a
     * dead letter. To give up in your own way, catch the exception and return.
     *
     * @return true for the last attempt
     * @throws IllegalStateException on a thread that is not handling a durable event
     * @since 0.7.0
     */
    public static boolean isLastAttempt() {
        return current("isLastAttempt").isLast();
    }

    private static Numbered current(String method) {
        Numbered delivered = CurrentEvent.attempt();
        Numbered attempt = delivered != null ? delivered : GIVEN_ATTEMPT.get();
        if (attempt == null && GIVEN.get() == null && GIVEN_IDS.get() == null) {
            throw outsideListener(method, "withAttempt");
        }
        return attempt != null ? attempt : Numbered.FIRST;
    }

    private static IllegalStateException outsideListener(String method, String inTest) {
        return new IllegalStateException("DurableEvent." + method
                + "() works only on the thread on which the supervisor delivers an event to a @DurableEventListener."
                + " Read the value there, and pass it on to other threads. In a test, add @AutoConfigureTestSupervisor and publish the event,"
                + " or call the method inside DurableEvent." + inTest);
    }
}
