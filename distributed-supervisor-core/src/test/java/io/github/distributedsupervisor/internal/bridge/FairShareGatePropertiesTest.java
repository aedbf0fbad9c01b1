package io.github.distributedsupervisor.internal.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.bridge.FairShareGate.Ticket;
import io.github.distributedsupervisor.internal.bridge.FairSharePolicy.Group;
import io.github.distributedsupervisor.internal.bridge.FairSharePolicy.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Plays random work at the gates of pools of 1 to 24 connections. Each failure names its seed. */
class FairShareGatePropertiesTest {

    private static final int SEEDS = 96;
    private static final List<Group> GROUPS = List.of(
            Group.CALLS,
            Group.FINISHING,
            Group.ofTurns("a"),
            Group.ofTurns("b"),
            Group.ofTurns("c"),
            Group.ofListener("d"),
            Group.ofListener("e"),
            Group.ofListener("f"));

    private record Work(Group group, Ticket ticket) {}

    private static final class Play {
        final int seed;
        final int poolSize;
        final SplittableRandom random;
        final FairSharePolicy policy;
        final FairShareGate gate;
        final List<Work> all = new ArrayList<>();

        /** In the order in which they have got their places. */
        final List<Work> admitted = new ArrayList<>();

        Play(int seed) {
            this.seed = seed;
            this.poolSize = 1 + seed % 24;
            this.random = new SplittableRandom(seed);
            this.policy = FairSharePolicy.ofConnections(poolSize);
            this.gate = new FairShareGate(policy);
        }

        void add(Group group) {
            Work work = new Work(group, gate.ticket(group, granted -> admitted.add(new Work(group, granted))));
            all.add(work);
            if (work.ticket().acquire()) {
                admitted.add(work);
            }
        }

        void end(Work work) {
            all.remove(work);
            admitted.remove(work);
            work.ticket().release();
        }

        <T> T anyOf(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }

        List<Work> holders(Predicate<Group> groups) {
            return admitted.stream().filter(each -> groups.test(each.group())).toList();
        }

        int held(Predicate<Group> groups) {
            return holders(groups).size();
        }

        void check(boolean holds, String what) {
            if (!holds) {
                throw new AssertionError("seed " + seed + ", pool of " + poolSize + ": " + what);
            }
        }
    }

    @Test
    void noLimitIsExceededAndOnlyTheKeptPlacesAreIdleWhileWorkWaits() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Play play = new Play(seed);
            List<Group> groups = IntStream.rangeClosed(0, play.random.nextInt(8))
                    .mapToObj(i -> play.anyOf(GROUPS))
                    .toList();
            for (int step = 0; step < 400; step++) {
                if (play.random.nextInt(3 * play.poolSize + 3) >= play.all.size()) {
                    play.add(play.anyOf(groups));
                } else {
                    play.end(play.anyOf(play.all));
                }
                checkLimits(play);
                groups.stream().filter(each -> play.gate.waiting(each) > 0).forEach(each -> checkWait(play, each));
            }
        }
    }

    private static void checkLimits(Play play) {
        FairSharePolicy policy = play.policy;
        int background = policy.places() - policy.forCalls();
        play.check(play.held(any -> true) <= Math.max(1, play.poolSize - 1), "requests have no connection");
        play.check(play.held(any -> true) <= policy.places(), "too many places are held");
        play.check(play.held(group -> group.kind() != Kind.CALL) <= background, "calls have no place");
        play.check(
                play.held(group -> group.kind() == Kind.EVENT) <= background - policy.forTurns(),
                "messages and runs have no place");
    }

    private static void checkWait(Play play, Group group) {
        FairSharePolicy policy = play.policy;
        int held = play.held(any -> true);
        int kept = group.kind() == Kind.CALL
                ? 0
                : policy.forCalls()
                        + (play.held(group::equals) > 0 ? policy.forFirst() : 0)
                        + (group.kind() == Kind.EVENT ? policy.forTurns() : 0);
        play.check(!play.gate.hasRoom(group), group.name() + " waits although it has room");
        play.check(policy.places() - held <= kept, group.name() + " waits beside an idle place");
        play.check(held >= play.poolSize / 2, group.name() + " waits while half of the pool is idle");
    }

    /** Each group has an endless backlog, and one of them may hang with what it has got before the others come. */
    @Test
    void nobodyStarves() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Play play = new Play(seed);
            Group hanging = seed % 2 == 0 && play.poolSize >= 5 ? play.anyOf(GROUPS.subList(2, 8)) : null;
            IntStream.range(0, hanging == null ? 0 : play.poolSize).forEach(i -> play.add(hanging));
            List<Group> healthy = GROUPS.stream()
                    .filter(each -> !each.equals(hanging) && (each.equals(Group.CALLS) || play.random.nextInt(4) > 0))
                    .toList();
            healthy.forEach(group -> IntStream.range(0, play.poolSize + 1).forEach(i -> play.add(group)));
            Map<Group, Integer> lastServed = new HashMap<>();
            for (int step = 0; step < 400; step++) {
                for (Work each : play.holders(healthy::contains)) {
                    lastServed.put(each.group(), step);
                }
                Work ending = play.holders(healthy::contains).get(0);
                play.end(ending);
                play.add(ending.group());
                for (Group group : healthy) {
                    int waited = step - lastServed.getOrDefault(group, 0);
                    play.check(waited <= 2 * (GROUPS.size() + play.poolSize), group.name() + " starves");
                }
            }
            assertThat(lastServed).containsOnlyKeys(healthy);
        }
    }
}
