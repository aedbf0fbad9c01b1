package io.github.distributedsupervisor.boot.released;

import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Schedule;
import io.github.distributedsupervisor.SupervisedChild;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;

/** Adds schedules and reminders to the fixtures, for the releases that have them. */
final class TimedFixtureWriter {

    static final Instant TRIAL_ENDS = Instant.parse("2126-03-01T12:00:00Z");
    static final Schedule BILL =
            Schedule.cron("0 0 6 1 * *", ZoneId.of("Europe/Vienna")).missed(Schedule.Missed.SKIP);
    static final Schedule AUDIT = Schedule.every(Duration.ofDays(365));

    private TimedFixtureWriter() {}

    @SupervisedChild("subscription")
    static class SubscriptionChild extends Shop.OrderChild {
        SubscriptionChild(String label, int number, Shop.Status status, Shop.Line line) {
            super(label, number, status, line);
        }

        @Override
        public Object onCall(Object message) {
            if (message instanceof Instant due) {
                context.remind("trial-over", due);
                return true;
            }
            return super.onCall(message);
        }

        @Override
        public void onSchedule(Due due) {}
    }

    public static void main(String[] arguments) throws Exception {
        FixtureWriter.write(Path.of(arguments[0]), TimedFixtureWriter::subscribe);
    }

    static void subscribe(DistributedSupervisor supervisor) {
        ChildSpec spec = ChildSpec.of("subscription").args(Shop.arguments(7));
        FixtureWriter.order(supervisor, "timed", 7, spec.schedule("audit", AUDIT));
        supervisor.call("timed", TRIAL_ENDS);
        supervisor.operations().runNow("timed", "audit");
        await().until(() -> supervisor.operations().child("timed").orElseThrow().schedules().stream()
                .anyMatch(each -> each.last() != null));
        FixtureWriter.order(supervisor, "paused", 7, spec.schedule("bill", BILL));
        supervisor.operations().pauseSchedules("paused");
    }
}
