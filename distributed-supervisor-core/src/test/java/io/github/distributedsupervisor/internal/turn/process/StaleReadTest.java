package io.github.distributedsupervisor.internal.turn.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.turn.hosting.PlainCodec;
import io.github.distributedsupervisor.internal.turn.hosting.QuietOwner;
import io.github.distributedsupervisor.internal.turn.mailbox.Delivery;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A thread is paused between its look at the lease and its look at the mailbox. The test runs its steps. */
class StaleReadTest {

    private final ScheduledExecutorService scheduler = Executors.newScheduledThreadPool(1);
    private final Deque<Runnable> steps = new ArrayDeque<>();
    private final Mailbox mailbox = new Mailbox(10);
    private final List<Reply> replies = new ArrayList<>();
    private BooleanSupplier permit = () -> true;
    private final ChildProcess process = new ChildProcess(
            "cart:1",
            1,
            mailbox,
            QuietOwner.services(steps::add, scheduler, error -> {}, () -> permit.getAsBoolean()),
            QuietOwner.maker(new Child() {
                @Override
                public Object onCall(Object message) {
                    return "the state before the pause";
                }
            }));

    @AfterEach
    void stop() {
        scheduler.shutdownNow();
    }

    @BeforeEach
    void callDuringAPause() {
        process.start(null, Shutdown.infinity(), new QuietOwner());
        runSteps();
        permit = () -> {
            permit = () -> false; // a successor changes the state, and its caller then reads here
            Envelope read = new Envelope(
                    "cart:1",
                    Envelope.Kind.CALL,
                    Payload.of("read", new PlainCodec()),
                    60_000,
                    List.of(),
                    "caller",
                    1,
                    0,
                    Map.of());
            mailbox.offer(new Delivery(read, Time.SYSTEM.nanos() + TimeUnit.MINUTES.toNanos(1), replies::add));
            return true;
        };
        process.wake();
        runSteps();
    }

    @Test
    void callIsNotAnsweredFromMemoryButReturned() {
        assertThat(replies).isEmpty();

        mailbox.returnWaiting();

        assertThat(replies).containsExactly(Reply.Refused.NOT_HERE);
    }

    @Test
    void callIsAnsweredIfTheLeaseIsRenewed() {
        permit = () -> true;
        process.wake();
        runSteps();

        assertThat(replies).singleElement().isInstanceOf(Reply.Answer.class);
    }

    private void runSteps() {
        while (!steps.isEmpty()) {
            steps.remove().run();
        }
    }
}
