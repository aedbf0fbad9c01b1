package io.github.distributedsupervisor.internal.turn;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.Time;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A retry that has waited behind its slow original is answered, although its method would no longer fit. */
class LateRepetitionTest {

    private static final Duration SOON = Duration.ofSeconds(25);

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
    private final PlainCodec codec = new PlainCodec();
    private final Mailbox mailbox = new Mailbox(10);
    private final AtomicLong nanos = new AtomicLong();
    private int sequence;

    interface Till {
        String pay(@RequestKey String key);
    }

    /** Each call takes six seconds. */
    private final class SlowTill implements Till, Child, Stateful<String> {
        private String paid = "";

        @Override
        public String pay(String key) {
            nanos.addAndGet(SECONDS.toNanos(6));
            paid += key;
            return paid;
        }

        @Override
        public String captureState() {
            return paid;
        }

        @Override
        public void restoreState(String saved) {
            paid = saved;
        }
    }

    @AfterEach
    void end() {
        threads.shutdownNow();
    }

    @Test
    void receiptAnswersItAndANewCallIsRefused() {
        var unused = pay("a");
        CompletableFuture<Reply> original = pay("b");
        CompletableFuture<Reply> another = pay("c");
        CompletableFuture<Reply> retry = pay("b");
        Time time = new Time() {
            @Override
            public long nanos() {
                return nanos.get();
            }

            @Override
            public long epochMillis() {
                return Time.SYSTEM.epochMillis();
            }
        };

        new ChildProcess(
                        "till",
                        1,
                        mailbox,
                        QuietOwner.services(threads, threads, error -> {}, () -> true, time),
                        QuietOwner.maker(new SlowTill()))
                .start(null, Shutdown.infinity(), new QuietOwner());

        assertThat(another).succeedsWithin(SOON).isEqualTo(Reply.Refused.LATE);
        for (CompletableFuture<Reply> reply : List.of(original, retry)) {
            assertThat(reply)
                    .succeedsWithin(SOON)
                    .isInstanceOfSatisfying(
                            Reply.Answer.class,
                            answer -> assertThat(answer.payload().value(codec)).isEqualTo("ab"));
        }
    }

    /** With a timeout of 15 seconds. */
    private CompletableFuture<Reply> pay(String key) {
        Payload call = Payload.ofCall(new Object[] {"pay(java.lang.String)", key}, codec);
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        mailbox.offer(new Delivery(
                new Envelope("till", Envelope.Kind.INVOKE, call, 15_000, List.of(), "sender", 1, sequence++, Map.of()),
                SECONDS.toNanos(15),
                reply::complete));
        return reply;
    }
}
