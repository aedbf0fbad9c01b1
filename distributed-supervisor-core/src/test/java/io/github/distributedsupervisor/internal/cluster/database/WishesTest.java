package io.github.distributedsupervisor.internal.cluster.database;

import static io.github.distributedsupervisor.internal.cluster.database.LeaseWatchTest.row;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.records.LeaseRow;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WishesTest {

    private final Wishes wishes = new Wishes();

    @Test
    void onlyANewWishOrHolderNeedsARenewal() {
        assertThat(wishes.add("cart:1", "a", 0)).isTrue();
        assertThat(wishes.add("cart:1", "a", 10)).isFalse();
        assertThat(wishes.add("cart:1", "b", 20)).isTrue();

        assertThat(wishes.next(30)).isEqualTo(Map.of("cart:1", "b"));
    }

    @Test
    void wishEndsUnlessItIsRepeated() {
        List.of("kept", "forgotten", "fulfilled").forEach(name -> wishes.add(name, "a", 0));

        wishes.keep("kept", 900);
        wishes.keep("never wished", 900);
        wishes.remove("fulfilled");

        assertThat(wishes.next(900)).containsOnlyKeys("kept", "forgotten");
        assertThat(wishes.next(1_500)).containsOnlyKeys("kept");
    }

    @Test
    void oldestWishesGoFirstEvenIfTheyAreRepeated() {
        IntStream.rangeClosed(0, LeaseRow.MOST_WISHES).forEach(i -> wishes.add("cart:" + i, "a", 0));
        String last = "cart:" + LeaseRow.MOST_WISHES;

        wishes.add("cart:0", "b", 1);
        assertThat(wishes.next(2)).hasSize(LeaseRow.MOST_WISHES).doesNotContainKey(last);

        wishes.remove("cart:0");
        assertThat(wishes.next(3)).containsKey(last);
    }

    @ParameterizedTest
    @CsvSource({"a, b", "b, c", "c, a"})
    void askersTakeTurnsWhicheverHolderTheyName(String holder, String next) {
        List<LeaseRow> rows = Stream.of("c", "a", "b")
                .map(id -> row(id, 1, Map.of("cart:1", "earlier")))
                .toList();

        assertThat(Wishes.askersOf(holder, rows)).isEqualTo(Map.of("cart:1", next));
    }

    @Test
    void holderLearnsWhatOthersExpectOfIt() {
        List<LeaseRow> rows = List.of(
                row("b", 1, Map.of("cart:2", "a", "cart:3", "c")), row("c", 1, Map.of("cart:2", "a", "cart:1", "a")));

        assertThat(Wishes.expectedOf("a", rows)).containsExactly("cart:1", "cart:2");
    }
}
