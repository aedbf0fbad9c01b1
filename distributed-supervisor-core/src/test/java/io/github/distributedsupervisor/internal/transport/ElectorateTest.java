package io.github.distributedsupervisor.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ElectorateTest {

    @Test
    void keepsLargestNumberSeenTogether() {
        Electorate electorate =
                Electorate.NONE.withConnected(Set.of("a", "b", "c")).withConnected(Set.of("a"));

        assertThat(electorate.size()).isEqualTo(3);
    }

    @Test
    void repeatedDepartureCountsOnce() {
        Electorate three = Electorate.NONE.withConnected(Set.of("a", "b", "c"));
        Electorate heard = three.left("c", 7);

        assertThat(heard.left("c", 7)).isEqualTo(heard);
        assertThat(heard.merge(three)).isEqualTo(heard);
        assertThat(three.merge(heard)).isEqualTo(heard);
        assertThat(heard.withConnected(Set.of("a", "b", "c")).size()).isEqualTo(2);
    }

    @Test
    void departuresInDifferentOrderAllCount() {
        Electorate four = Electorate.NONE.withConnected(Set.of("a", "b", "c", "d"));

        Electorate both = four.left("c", 1).merge(four.left("d", 2));

        assertThat(both.size()).isEqualTo(2);
    }

    @Test
    void forgottenDepartureIsNotSubtractedTwice() {
        Electorate three =
                Electorate.NONE.withConnected(Set.of("a", "b", "c", "d")).left("d", 10);
        Electorate forgot = three.forgetting(11);

        assertThat(forgot).isEqualTo(new Electorate(3, Map.of()));
        assertThat(forgot.merge(three).size()).isEqualTo(3);
        assertThat(three.merge(forgot).size()).isEqualTo(3);
    }

    @Test
    void lostNodesCountUntilOperatorRemovesThem() {
        Electorate five = Electorate.NONE.withConnected(Set.of("a", "b", "c", "d", "e"));

        Electorate lowered = five.lowered(2, "decision-1", 3);

        assertThat(lowered.size()).isEqualTo(2);
        assertThat(five.merge(lowered).size()).isEqualTo(2);
    }

    @Test
    void allNodesComeToTheSameNumber() {
        for (int seed = 0; seed < 2_000; seed++) {
            Random random = new Random(seed);
            List<String> present = new ArrayList<>(List.of("n0", "n1", "n2"));
            List<Electorate> known = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                known.add(Electorate.NONE.withConnected(Set.copyOf(present)));
            }
            int made = 3;
            for (int step = 0; step < 20; step++) {
                int who = random.nextInt(known.size());
                switch (random.nextInt(3)) {
                    case 0 -> known.set(who, known.get(who).merge(known.get(random.nextInt(known.size()))));
                    case 1 -> {
                        String joiner = "n" + made++;
                        present.add(joiner);
                        Electorate learned = known.get(who);
                        known.add(learned.withConnected(new HashSet<>(present)));
                        known.set(who, learned.withConnected(new HashSet<>(present)));
                    }
                    default -> {
                        if (present.size() > 1) {
                            String leaver = present.remove(random.nextInt(present.size()));
                            known.set(who, known.get(who).left(leaver, step));
                        }
                    }
                }
            }
            Electorate all = known.stream().reduce(Electorate.NONE, Electorate::merge);
            for (Electorate each : known) {
                assertThat(each.merge(all)).as("seed %d", seed).isEqualTo(all);
            }
            Set<String> there = Set.copyOf(present);
            assertThat(all.withConnected(there).size()).as("seed %d", seed).isGreaterThanOrEqualTo(there.size());
        }
    }
}
