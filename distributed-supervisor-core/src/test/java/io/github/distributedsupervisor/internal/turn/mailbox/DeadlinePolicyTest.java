package io.github.distributedsupervisor.internal.turn.mailbox;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All times are in milliseconds. */
class DeadlinePolicyTest {

    private static final long TIMEOUT = 1_000;

    private final CallDurations durations = new CallDurations();
    private final Random random = new Random(1);

    private record Tally(int inTime, int tooLate) {}

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "nothing is known and time is left, 1000,  850,  0,     0,     false",
        "nothing is known and none is left, 1000,  910,  0,     0,     true",
        "a long timeout keeps one second,   25000, 23900, 0,    0,     false",
        "it fits,                           1000,  650,  200,   200,   false",
        "it does not fit,                   1000,  750,  200,   200,   true",
        "an idle child always tries,        1000,  5,    60000, 60000, false",
        "a busy one does not,               1000,  150,  60000, 60000, true",
        "calls have become fast again,      1000,  400,  5,     60000, false",
        "but slow ones may come back,       1000,  500,  5,     60000, true"
    })
    void decides(String name, long timeout, long waited, long latest, long slow, boolean refused) {
        assertThat(DeadlinePolicy.isTooLate(nanos(timeout), nanos(timeout - waited), nanos(latest), nanos(slow)))
                .isEqualTo(refused);
    }

    @Test
    void oneSlowCallRefusesNothing() {
        took("book", 60_000);

        assertThat(isRefused("book", 850)).isFalse();
    }

    @Test
    void slowCallsCountOnlyForTheirMethodAndAreForgotten() {
        took("book", 800);
        took("book", 800);
        assertThat(isRefused("book", 200)).isTrue();
        assertThat(isRefused("read", 850)).isFalse();

        for (int i = 0; i < 50; i++) {
            took("book", 1);
        }

        assertThat(isRefused("book", 850)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"2, 2", "20, 20", "200, 200", "700, 700", "5, 100", "50, 400", "400, 700"})
    void twiceTheCapacityKeepsTheChildBusyWithCallsThatFinish(int shortest, int longest) {
        Tally tally = overload((shortest + longest) / 4.0, () -> shortest + random.nextInt(longest - shortest + 1));

        assertThat(tally.inTime()).isGreaterThan(4_500);
        assertThat(tally.tooLate()).isLessThanOrEqualTo(2);
    }

    @Test
    void soItDoesWhenEveryTenthCallIsSlow() {
        Tally tally = overload(20, () -> random.nextInt(10) == 0 ? 310 : 10);

        assertThat(tally.inTime()).isGreaterThan(4_500);
        assertThat(tally.tooLate()).isLessThan(30);
    }

    /** Plays 10,000 calls. */
    private Tally overload(double gap, LongSupplier duration) {
        int inTime = 0;
        int tooLate = 0;
        long free = 0;
        for (int i = 0; i < 10_000; i++) {
            long arrival = (long) (i * gap);
            long begin = Math.max(free, arrival);
            if (!isRefused("book", begin - arrival)) {
                long took = duration.getAsLong();
                took("book", took);
                free = begin + took;
                inTime += free - arrival <= TIMEOUT ? 1 : 0;
                tooLate += free - arrival <= TIMEOUT ? 0 : 1;
            }
        }
        return new Tally(inTime, tooLate);
    }

    private void took(String method, long millis) {
        durations.add(method, nanos(millis), nanos(TIMEOUT));
    }

    private boolean isRefused(String method, long waited) {
        return durations.isTooLate(method, nanos(TIMEOUT), nanos(TIMEOUT - waited));
    }

    private static long nanos(long millis) {
        return MILLISECONDS.toNanos(millis);
    }
}
