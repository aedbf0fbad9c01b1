package io.github.distributedsupervisor.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.transport.SimulatedLine.Trip;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Sends messages over a line that loses batches and responses, and reorders responses, by chance. */
class LossyLineTest {

    private static final int SEEDS = 500;

    @Test
    void keepsOrderAndExecutesAtMostOnce() {
        for (long seed = 0; seed < SEEDS; seed++) {
            new Run(seed).check();
        }
    }

    private static final class Run {
        private final long seed;
        private final Random random;
        private final List<Long> executed = new ArrayList<>();
        private final List<Runnable> answers = new ArrayList<>();
        /** Failures that the sender has not noticed yet. */
        private final List<Runnable> failures = new ArrayList<>();

        private final List<List<Reply>> replies = new ArrayList<>();
        private final SimulatedLine line = new SimulatedLine((envelope, replyTo) -> {
            executed.add(envelope.sequence());
            answers.add(() -> replyTo.accept(answerTo(envelope.sequence())));
        });
        private int faults;

        Run(long seed) {
            this.seed = seed;
            this.random = new Random(seed);
        }

        private static Reply answerTo(long message) {
            return new Reply.Invalid("answer " + message);
        }

        void check() {
            for (int step = 0; step < 400; step++) {
                step(seed % 3 != 0);
            }
            // no time passes, so nothing ends merely because it is old
            while (!(answers.isEmpty() && failures.isEmpty() && line.outward.isEmpty() && line.back.isEmpty())) {
                line.flow();
                runOne(answers);
                runOne(failures);
            }
            assertThat(executed).as("seed %d", seed).isSorted().doesNotHaveDuplicates();
            for (int message = 0; message < replies.size(); message++) {
                assertThat(replies.get(message))
                        .as("seed %d, message %d", seed, message)
                        .hasSize(1);
                Reply reply = replies.get(message).get(0);
                if (reply instanceof Reply.Refused) {
                    assertThat(executed).as("seed %d", seed).doesNotContain((long) message);
                } else if (faults == 0 || !(reply instanceof Reply.Lost)) {
                    assertThat(reply).as("seed %d", seed).isEqualTo(answerTo(message));
                }
            }
        }

        private void step(boolean faulty) {
            int choice = random.nextInt(100);
            if (choice < 30) {
                List<Reply> own = new ArrayList<>();
                int bytes = random.nextInt(20) == 0 ? (int) Outbox.FULL_BYTES : 0;
                line.outbox.send(SimulatedLine.message("child", replies.size(), bytes), own::add);
                replies.add(own);
            } else if (choice < 48 && !line.outward.isEmpty()) {
                line.arrive();
            } else if (choice < 66 && !line.back.isEmpty()) {
                line.respond(random.nextInt(line.back.size()));
            } else if (choice < 90) {
                runOne(answers);
            } else if (choice < 94) {
                line.pass(Outbox.TICK_MILLIS);
            } else if (choice < 96) {
                runOne(failures);
            } else if (faulty && choice < 98 && !line.outward.isEmpty()) {
                fail(line.outward.remove(0), random.nextBoolean() ? Reply.Refused.NOT_HERE : new Reply.Lost("batch"));
            } else if (faulty && !line.back.isEmpty()) {
                fail(line.back.remove(0), new Reply.Lost("response"));
            }
        }

        private void fail(Trip trip, Reply failure) {
            faults++;
            failures.add(() -> trip.failed.accept(failure));
        }

        private void runOne(List<Runnable> actions) {
            if (!actions.isEmpty()) {
                actions.remove(random.nextInt(actions.size())).run();
            }
        }
    }
}
