package io.github.distributedsupervisor.internal.turn.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import io.github.distributedsupervisor.internal.records.ReceiptStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UsedKeysTest {

    private static final String PLAIN = "cart:42";
    private static final String OF_TENANT = "cart:~(acme)42";

    private final Random random = new Random(1);
    private final Table table = new Table();
    private final Receipts inRecord = Receipts.of(null, 0);
    private final UsedKeys keys = new UsedKeys(table, inRecord);

    private static final class Table implements ReceiptStore {
        final Map<String, NavigableSet<UUID>> rows = new HashMap<>();
        int queries;
        int pages;
        boolean isBusy;
        Runnable beforePage = () -> {};

        NavigableSet<UUID> of(String child) {
            return rows.computeIfAbsent(child, first -> new TreeSet<>());
        }

        @Override
        public List<Optional<StoredReceipt>> find(List<StoredReceipt.Key> sought) {
            queries++;
            return sought.stream()
                    .map(key -> Optional.of(new StoredReceipt(key.hash(), 1, new byte[0]))
                            .filter(row -> of(key.child()).contains(key.hash())))
                    .toList();
        }

        @Override
        public Optional<List<UUID>> keysOf(String child, UUID after, int limit) {
            if (isBusy) {
                return Optional.empty();
            }
            pages++;
            beforePage.run();
            return Optional.of((after == null ? of(child) : of(child).tailSet(after, false))
                    .stream().limit(limit).toList());
        }

        @Override
        public void completeEnded(String child) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void completeEndedWithPlainNames(String type) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean move(String child, Predicate<StoredReceipt> which, String other) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean erase(String child) {
            throw new UnsupportedOperationException();
        }
    }

    private UUID newKey() {
        return new UUID(random.nextLong(), random.nextLong());
    }

    private List<UUID> store(String child, int count) {
        List<UUID> stored = Stream.generate(this::newKey).limit(count).toList();
        table.of(child).addAll(stored);
        return stored;
    }

    private boolean finds(UUID hash, String... names) {
        List<StoredReceipt.Key> sought =
                Stream.of(names).map(name -> new StoredReceipt.Key(name, hash)).toList();
        return !keys.takesForNew(sought) && table.find(sought).stream().anyMatch(Optional::isPresent);
    }

    /** As an instance does, whose receipts get their rows at once. */
    private void call(int times, String... names) {
        for (int i = 0; i < times; i++) {
            UUID hash = newKey();
            assertThat(finds(hash, names)).isFalse();
            keys.add(hash);
            table.of(names[0]).add(hash);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 500, 2_000, 20_000})
    void fewNewKeysNeedAQueryAndEachUsedOneIsFound(int earlier) {
        store(PLAIN, earlier);
        call(5_000, PLAIN);
        int before = table.queries + table.pages;

        call(10_000, PLAIN);

        assertThat(table.queries + table.pages - before)
                .as("with the queries while a full filter is built anew")
                .isLessThan(1_500);
        assertThat(table.of(PLAIN)).allMatch(hash -> finds(hash, PLAIN));
    }

    @Test
    void aSingleCallReadsNoPageAndAFewReceiptsCostNoFurtherStatement() {
        store(PLAIN, 100);

        call(1, PLAIN);
        assertThat(table.pages).isZero();
        call(19, PLAIN);

        assertThat(List.of(table.queries, table.pages)).containsExactly(1, 1);
    }

    @Test
    void aKeyOfTheRecordIsFoundWhenItsRowComesAfterThePages() {
        UUID late = newKey();
        inRecord.put(Receipts.Receipt.open(Receipts.Id.ofKey(late), 0, new byte[0], 1));
        call(2, PLAIN);

        table.of(PLAIN).add(late);

        assertThat(finds(late, PLAIN)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void receiptsThatMoveToTheNameWithTheTenantAreFound(int beforePage) {
        List<UUID> moved = store(PLAIN, 10);
        table.beforePage = () -> {
            if (table.pages == beforePage) {
                table.of(OF_TENANT).addAll(table.rows.remove(PLAIN));
            }
        };

        call(20, OF_TENANT, PLAIN);

        assertThat(table.queries).isOne();
        assertThat(moved).allMatch(hash -> finds(hash, OF_TENANT, PLAIN));
    }

    @Test
    void aPageThatFailsFailsNoCallAndIsReadLater() {
        List<UUID> stored = store(PLAIN, 10);
        call(1, PLAIN);
        table.beforePage = () -> {
            throw new IllegalStateException("no answer");
        };

        assertThat(stored).allMatch(hash -> finds(hash, PLAIN));
        assertThat(table.pages).isOne();
        table.beforePage = () -> {};
        call(20, PLAIN);

        assertThat(stored).allMatch(hash -> finds(hash, PLAIN));
        assertThat(table.pages).isEqualTo(2);
    }

    @Test
    void aBusyStoreIsNotTakenForOneWithoutRows() {
        List<UUID> stored = store(PLAIN, 10);
        table.isBusy = true;
        assertThat(stored).allMatch(hash -> finds(hash, PLAIN));

        table.isBusy = false;
        call(5, PLAIN);

        assertThat(List.of(table.queries, table.pages)).containsExactly(10, 1);
    }

    @Test
    void aChildWithTooManyReceiptsStopsReadingThem() {
        List<UUID> stored = store(PLAIN, 300_000);
        call(32_000, PLAIN);
        table.pages = 0;

        assertThat(stored.subList(0, 100)).allMatch(hash -> finds(hash, PLAIN));
        assertThat(table.pages).isZero();
    }
}
