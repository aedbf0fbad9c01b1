package io.github.distributedsupervisor.internal.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdmissionRuleTest {

    private static final Comparator<String> BY_NUMBER =
            Comparator.comparingInt(work -> Integer.parseInt(work.replaceAll("\\D", "")));

    private static final Map<String, Integer> LIMITS = Map.of("a", 1, "b", 3, "c", 9, "d", 9);

    @Test
    void equalGroupsTakeTurns() {
        AdmissionRule<String> rule =
                new AdmissionRule<>(new AdmissionRule.Limits(1, group -> 1, group -> 0), BY_NUMBER);
        Stream.of("a1", "a2", "a3", "a4", "b1", "b2", "c1").forEach(work -> rule.add(work.substring(0, 1), work));

        List<String> order = new ArrayList<>(List.of("a1"));
        for (int i = 0; i < order.size(); i++) {
            order.addAll(rule.remove(order.get(i).substring(0, 1), order.get(i)));
        }

        assertThat(order).containsExactly("a1", "a2", "b1", "c1", "a3", "b2", "a4");
    }

    @Test
    void noLimitIsExceededAndNothingWaitsBesideAFreePlace() {
        SplittableRandom random = new SplittableRandom(1);
        AdmissionRule<String> rule =
                new AdmissionRule<>(new AdmissionRule.Limits(6, LIMITS::get, group -> 2), BY_NUMBER);
        List<String> all = new ArrayList<>();
        Set<String> admitted = new HashSet<>();
        for (int step = 0; step < 5_000; step++) {
            if (random.nextInt(20) >= all.size()) {
                String group = Character.toString('a' + random.nextInt(LIMITS.size()));
                all.add(group + step);
                if (rule.add(group, group + step)) {
                    admitted.add(group + step);
                }
            } else {
                String work = all.remove(random.nextInt(all.size()));
                admitted.remove(work);
                admitted.addAll(rule.remove(work.substring(0, 1), work));
            }
            assertThat(admitted).hasSizeLessThanOrEqualTo(8).isSubsetOf(all);
            LIMITS.forEach((group, limit) -> {
                long held =
                        admitted.stream().filter(work -> work.startsWith(group)).count();
                assertThat(held).isLessThanOrEqualTo(limit);
                assertThat(rule.waiting(group) == 0 || held == limit || admitted.size() >= (held == 0 ? 8 : 6))
                        .isTrue();
            });
        }
    }

    @Test
    void slowTypesLeaveAConnectionForCalls() {
        Permits permits = Permits.ofConnections(10);

        assertThat(IntStream.range(0, 50)
                        .filter(i ->
                                permits.permit("type" + i / 10, granted -> {}).acquire()))
                .hasSize(7);
        assertThat(permits.permit(Permits.CALLS, granted -> {}).acquire()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "4, 3", "6, 4", "8, 6", "9, 7", "10, 8", "11, 8", "12, 9", "20, 15"})
    void theApplicationKeepsAPartOfEachPool(int poolSize, int mostTurns) {
        Permits permits = Permits.ofConnections(poolSize);

        assertThat(IntStream.rangeClosed(0, 20)
                        .mapToObj(i -> i < 20 ? "type" + i : Permits.CALLS)
                        .filter(group -> permits.permit(group, granted -> {}).acquire()))
                .hasSize(mostTurns);
    }

    @Test
    void callsBesideASlowListenerUseTheReserveAndStillLetAnotherTypeIn() {
        Permits permits = Permits.ofConnections(8);
        List<Permits.Permit> listener = request(permits, "slow", 3);
        List<Permits.Permit> calls = request(permits, Permits.CALLS, 9);
        List<Permits.Permit> other = request(permits, "other", 1);

        assertThat(listener).allMatch(Permits.Permit::isGranted);
        assertThat(calls).filteredOn(Permits.Permit::isGranted).hasSize(3);
        assertThat(other).noneMatch(Permits.Permit::isGranted);

        calls.get(0).release();

        assertThat(other).allMatch(Permits.Permit::isGranted);
    }

    @Test
    void aWithdrawnRequestIsPassedOverAndThenKeepsItsPlace() {
        List<Permits.Permit> requests = request(new Permits(1), "type", 4);
        assertThat(requests.get(0).withdraw()).isFalse();

        assertThat(requests.get(1).withdraw()).isTrue();
        requests.get(0).release();
        assertThat(requests).filteredOn(Permits.Permit::isGranted).containsExactly(requests.get(2));

        assertThat(requests.get(1).acquire()).isFalse();
        assertThat(requests).filteredOn(Permits.Permit::isNext).containsExactly(requests.get(1));
        requests.get(2).release();
        assertThat(requests).filteredOn(Permits.Permit::isGranted).containsExactly(requests.get(1));
    }

    private static List<Permits.Permit> request(Permits permits, String group, int count) {
        List<Permits.Permit> requests = Stream.generate(() -> permits.permit(group, granted -> {}))
                .limit(count)
                .toList();
        requests.forEach(Permits.Permit::acquire);
        return requests;
    }
}
