package io.github.distributedsupervisor.internal.turn.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.bridge.FairShareGate;
import io.github.distributedsupervisor.internal.bridge.FairSharePolicy;
import io.github.distributedsupervisor.internal.bridge.Transaction;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.hosting.HeldRecord;
import io.github.distributedsupervisor.internal.turn.hosting.PlainCodec;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.hosting.QuietOwner;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.mailbox.Delivery;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The calls of this child need a transaction, and get no connection. Its casts need none. */
class ReturnedCallsTest {

    private static final Duration LONG = Duration.ofMinutes(1);

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
    private final Mailbox mailbox = new Mailbox(10);
    private final List<String> ran = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> moves = new CompletableFuture<>();

    @AfterEach
    void end() {
        threads.shutdownNow();
    }

    @Test
    void aCallReturnsWithTheLaterMessagesOfItsSender() {
        var call = offer(Envelope.Kind.CALL, "a", 0, LONG);
        var behind = offer(Envelope.Kind.CAST, "a", 1, LONG);
        var ofOther = offer(Envelope.Kind.CAST, "b", 0, LONG);
        start();
        await().until(() -> ofOther.isDone() && !ran.isEmpty());
        var meanwhile = offer(Envelope.Kind.CAST, "a", 2, LONG);
        assertThat(call).isNotDone();

        moves.complete(true);

        assertThat(call).succeedsWithin(LONG).isEqualTo(Reply.Refused.NOT_HERE);
        assertThat(behind).succeedsWithin(LONG).isEqualTo(Reply.Refused.OUT_OF_ORDER);
        assertThat(meanwhile).succeedsWithin(LONG).isEqualTo(Reply.Refused.OUT_OF_ORDER);
        assertThat(ran).containsExactly("b0");
    }

    @Test
    void aCallFailsWithItsCauseIfTheChildStays() {
        moves.complete(false);
        var call = offer(Envelope.Kind.CALL, "a", 0, LONG);
        var behind = offer(Envelope.Kind.CAST, "a", 1, LONG);

        start();

        assertFailsWithCause(call);
        assertThat(behind).succeedsWithin(LONG).isEqualTo(Reply.Accepted.INSTANCE);
    }

    @Test
    void aCallWhoseTimeEndsDoesNotWaitForTheDecision() {
        start();
        assertThat(offer(Envelope.Kind.CAST, "a", 0, LONG)).succeedsWithin(LONG);

        assertFailsWithCause(offer(Envelope.Kind.CALL, "a", 1, Duration.ofSeconds(2)));
    }

    private static void assertFailsWithCause(CompletableFuture<Reply> call) {
        assertThat(call).succeedsWithin(LONG).isInstanceOfSatisfying(Reply.Failed.class, failed -> {
            assertThat(failed.type()).isEqualTo(RetryLaterException.class.getName());
            assertThat(failed.message()).contains("has executed nothing", "the pool is closed");
        });
    }

    private CompletableFuture<Reply> offer(Envelope.Kind kind, String sender, int sequence, Duration timeout) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        Payload payload = Payload.of(sender + sequence, new PlainCodec());
        Envelope envelope =
                new Envelope("till", kind, payload, timeout.toMillis(), List.of(), sender, 1, sequence, Map.of());
        mailbox.offer(new Delivery(envelope, Time.SYSTEM.nanos() + timeout.toNanos(), reply::complete));
        return reply;
    }

    private void start() {
        ProcessServices quiet = QuietOwner.services(threads, threads, error -> {}, () -> true);
        ProcessServices services = new ProcessServices(
                threads,
                quiet.timer(),
                quiet.codec(),
                quiet.limits(),
                quiet.time(),
                () -> null,
                () -> new SupervisorNode("1", "first", "", true, false, null),
                name -> null,
                quiet.fatal(),
                "",
                null,
                quiet.permit(),
                quiet.calls());
        new ChildProcess("till", 1, mailbox, services, QuietOwner.maker(new Till()))
                .start(null, Shutdown.infinity(), new Host());
    }

    @Durable(transactional = true)
    private final class Till implements Child, Stateful<String> {

        @Override
        public Object onCall(Object message) {
            return ran.add((String) message);
        }

        @Override
        public void onCast(Object message) {
            ran.add((String) message);
        }

        @Override
        public String captureState() {
            return "";
        }

        @Override
        public void restoreState(String state) {}
    }

    private static final class UnwrittenRecord implements HeldRecord {

        @Override
        public boolean write(ChildChange change, Transaction transaction) {
            throw new AssertionError("no transaction begins");
        }

        @Override
        public CompletableFuture<Checkpoint> committed() {
            throw new AssertionError("no transaction begins");
        }

        @Override
        public void release() {}

        @Override
        public void giveUp() {}
    }

    private final class Host extends QuietOwner implements Transactions, Transactions.Boundary {

        private final FairShareGate gate = new FairShareGate(FairSharePolicy.of(1));

        @Override
        public CompletableFuture<Boolean> mayMove(RunningChild process) {
            return moves;
        }

        @Override
        public CompletableFuture<HeldRecord> hold(RunningChild process) {
            return CompletableFuture.completedFuture(new UnwrittenRecord());
        }

        @Override
        public Transactions transactions() {
            return this;
        }

        @Override
        public @Nullable Boundary boundaryOf(Child child, Class<?> type, Method method) {
            return method.getName().equals("onCall") ? this : null;
        }

        @Override
        public Cause causeOf(Throwable failure) {
            return Cause.DATABASE;
        }

        @Override
        public FairShareGate gate() {
            return gate;
        }

        @Override
        public Transaction begin(String child) {
            throw new IllegalStateException("the pool is closed");
        }
    }
}
