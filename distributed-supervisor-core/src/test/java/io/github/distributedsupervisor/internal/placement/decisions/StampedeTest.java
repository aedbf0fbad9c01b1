package io.github.distributedsupervisor.internal.placement.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows that harmless children soon run again after nodes die, and that a child that kills nodes is quarantined. */
@Tag("slow")
class StampedeTest {

    private static final long MINUTE = 60_000;

    /** In rare cases, each kill hits the node of the same harmless child, which is then quarantined. */
    @ParameterizedTest
    @CsvSource({"5, 12, 60, 7", "5, 40, 60, 7", "5, 300, 30, 4", "8, 300, 30, 4", "5, 3000, 2, 0"})
    void quickCrashesDelayChildrenOnlyForSeconds(int nodes, int children, int seeds, int mostQuarantined) {
        for (int kills = 3; kills <= 4; kills++) {
            int quarantined = 0;
            for (int seed = 0; seed < seeds; seed++) {
                SimulatedStampede stampede = new SimulatedStampede(nodes, children, seed);
                Random random = new Random(seed);
                long at = 10;
                for (int i = 0; i < kills; i++) {
                    stampede.killsOneAt(at);
                    at += 300 + random.nextInt(2_700);
                }
                stampede.run(MINUTE);

                assertThat(stampede.away()).as("seed %s", seed).isEmpty();
                assertThat(stampede.millis()).as("seed %s", seed).isLessThan(25_000);
                quarantined += stampede.quarantined().size();
            }
            assertThat(quarantined).isLessThanOrEqualTo(mostQuarantined);
        }
    }

    @ParameterizedTest
    @CsvSource({"5, 1, 2", "5, 3, 2", "5, 40, 3", "8, 40, 3", "5, 300, 4", "8, 300, 4", "8, 3000, 4"})
    void killerIsQuarantinedAfterFewNodes(int nodes, int children, int mostDeadNodes) {
        int seeds = children > 1_000 ? 3 : 30;
        for (int seed = 0; seed < seeds; seed++) {
            String killer = "child-" + new Random(seed).nextInt(children);
            for (long afterMillis : new long[] {0, 600}) {
                SimulatedStampede stampede = new SimulatedStampede(nodes, children, seed)
                        .killer(killer, afterMillis)
                        .run(MINUTE);

                assertThat(stampede.quarantined()).as("seed %s", seed).containsExactly(killer);
                assertThat(stampede.away()).as("seed %s", seed).isEmpty();
                assertThat(stampede.deadNodes()).as("seed %s", seed).isLessThanOrEqualTo(mostDeadNodes);
            }
        }
    }

    /** The first death is not counted, because the killer had run well before. */
    @ParameterizedTest
    @CsvSource({"5, 1, 3", "5, 40, 4", "8, 500, 4"})
    void killerThatRanWellIsQuarantinedToo(int nodes, int children, int mostDeadNodes) {
        for (int seed = 0; seed < 20; seed++) {
            String killer = "child-" + new Random(seed).nextInt(children);
            SimulatedStampede stampede = new SimulatedStampede(nodes, children, seed)
                    .killer(killer, 0)
                    .begunLongAgo()
                    .run(MINUTE);

            assertThat(stampede.quarantined()).as("seed %s", seed).containsExactly(killer);
            assertThat(stampede.deadNodes()).as("seed %s", seed).isLessThanOrEqualTo(mostDeadNodes);
        }
    }
}
