package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.GroupStore;
import io.github.distributedsupervisor.internal.records.LeaseRow;
import io.github.distributedsupervisor.internal.records.LeaseStore;
import io.github.distributedsupervisor.internal.records.LeaseStore.Reading;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The statements on the short leases, which each database must pass, and the one in memory too. */
interface LeaseStoreContract {

    String ONE = "0123456789abcdef";
    String TWO = "fedcba9876543210";

    record Stores(LeaseStore leases, GroupStore list) {}

    /** Gives the test the empty stores of the supervisors that it names. */
    void withStores(Consumer<Function<String, Stores>> test);

    static LeaseRow lease(String id, long beat) {
        return new LeaseRow(id, beat, 1_500, ClusterDatabaseContract.B, "member-" + id, Map.of());
    }

    @Test
    default void leaseOnlyGoesForwardAndNeverReturnsAfterItsEnd() {
        withStores(stores -> {
            LeaseStore own = stores.apply("rooms").leases();
            LeaseStore other = stores.apply("rooms").leases();
            assertThat(own.renew(lease(ONE, 1)).leases()).isEmpty();
            assertThat(own.begin(lease(ONE, 1))).isEqualTo(new Reading(List.of(lease(ONE, 1)), Group.NONE));
            assertThat(other.begin(lease(TWO, 1)).leases()).containsExactlyInAnyOrder(lease(ONE, 1), lease(TWO, 1));

            LeaseRow wishing = new LeaseRow(ONE, 4, 3_000, "node", "merged", Map.of("cart:1", TWO));
            assertThat(own.renew(wishing).leases()).containsExactlyInAnyOrder(wishing, lease(TWO, 1));
            for (long late : List.of(3L, 4L)) {
                assertThat(own.renew(lease(ONE, late)).leases()).containsExactlyInAnyOrder(wishing, lease(TWO, 1));
            }

            assertThat(other.end(lease(ONE, 1))).as("after a renewal").isFalse();
            assertThat(other.end(wishing)).isTrue();
            assertThat(other.end(wishing)).isFalse();
            assertThat(own.renew(lease(ONE, 5)).leases()).containsExactly(lease(TWO, 1));

            other.withdraw(TWO);
            other.withdraw(TWO);
            assertThat(other.renew(lease(TWO, 2)).leases()).isEmpty();
        });
    }

    @Test
    default void readingHasTheListAndTheLeasesOfItsSupervisorAlone() {
        withStores(stores -> {
            Stores rooms = stores.apply("r".repeat(199) + "1");
            Stores others = stores.apply("r".repeat(199) + "2");
            Group list = new Group(7, 3, Set.of(ClusterDatabaseContract.A), 4_000, 3_000, Group.FOREVER, true, 99);
            rooms.list().insert(list);
            others.leases().begin(lease(TWO, 1));

            assertThat(rooms.leases().begin(lease(ONE, 1))).isEqualTo(new Reading(List.of(lease(ONE, 1)), list));
            assertThat(rooms.list().beat(list)).isTrue();
            assertThat(rooms.leases().end(lease(TWO, 1))).isFalse();

            assertThat(rooms.leases().renew(lease(ONE, 2)))
                    .isEqualTo(new Reading(List.of(lease(ONE, 2)), list.withBeat(4)));
            assertThat(others.leases().renew(lease(TWO, 2))).isEqualTo(new Reading(List.of(lease(TWO, 2)), Group.NONE));
            assertThat(others.list().read()).isEqualTo(Group.NONE);
        });
    }

    @Test
    default void mostWishesFitWhateverTheirNames() {
        withStores(stores -> {
            LeaseStore leases = stores.apply("rooms").leases();
            leases.begin(lease(ONE, 1));
            long beat = 1;
            for (String letters : List.of("~", "\u8ca8", "\ud83d\uded2", " =%+'\\?\n\0")) {
                Map<String, String> wishes = IntStream.range(0, LeaseRow.MOST_WISHES)
                        .boxed()
                        .collect(Collectors.toMap(number -> number + letters.repeat(200), number -> TWO));
                LeaseRow row = new LeaseRow(ONE, ++beat, 1_500, ClusterDatabaseContract.B, "", wishes);

                assertThat(leases.renew(row).leases()).containsExactly(row);
            }
        });
    }
}
