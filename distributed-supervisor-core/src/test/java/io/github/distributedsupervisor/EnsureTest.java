package io.github.distributedsupervisor;

import static io.github.distributedsupervisor.FeedChild.spec;
import static io.github.distributedsupervisor.FeedChild.startsOf;
import static io.github.distributedsupervisor.ThreadTenant.TENANT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.exception.UnknownChildTypeException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workers whose specs come from rows, whose starts fail or hang, and whose nodes are absent. Two nodes with a database. */
class EnsureTest {

    private static TestDatabase database;
    private static TestCluster cluster;
    private static DistributedSupervisor one;
    private static DistributedSupervisor other;

    @BeforeAll
    static void start() {
        database = new TestDatabase();
        cluster = TestCluster.of(
                2,
                builder -> database.serve(builder)
                        .childType(FeedChild.class)
                        .propagate(new ThreadTenant())
                        .deriveContext(
                                "tenant", (type, id) -> id.contains(".") ? id.substring(0, id.indexOf('.')) : null));
        one = cluster.first();
        other = cluster.nodes.get(1).supervisor();
    }

    @AfterAll
    static void stop() {
        FeedChild.END_OF_DEAFNESS.complete(null);
        cluster.close();
    }

    @AfterEach
    void forgetTenant() {
        TENANT.remove();
    }

    private static String call(String name) {
        return one.call(name, "count");
    }

    private static List<String> namesWith(String prefix) {
        return one.children().keySet().stream()
                .filter(name -> name.startsWith(prefix))
                .toList();
    }

    @Test
    void createsUpdatesAndOtherwiseLeavesAlone() {
        one.ensure(spec("single", "a"));
        assertThat(call("single")).isEqualTo("a 1");

        other.ensure(spec("single", "a"));
        other.ensure(spec("single", "b"));
        one.ensure(spec("single", "b"));

        assertThat(call("single")).isEqualTo("b 2");
        assertThat(startsOf("single")).containsExactly("a", "b");
    }

    @Test
    void keepsTryingWithTheBackOffOfTheSpec() {
        one.ensure(spec("patient", "down-1"));

        await().until(() -> startsOf("patient").size() > 10); // the usual delays would take minutes
        FeedChild.REPAIRED.add("down-1");

        assertThat(call("patient")).isEqualTo("down-1 1");
    }

    @Test
    void aCorrectedSpecEndsTheQuarantine() {
        one.ensure(spec("limited", "down-2").intensity(1, Duration.ofHours(1)));
        await().until(() -> one.whereis("limited").orElseThrow().status() == ChildStatus.QUARANTINED);

        one.ensure(spec("limited", "up"));

        assertThat(call("limited")).isEqualTo("up 1");
    }

    @Test
    void allReplicasAtOnceMakeEachChangeOnce() {
        Map<String, String> rows = new ConcurrentHashMap<>();
        IntStream.range(0, 40).forEach(i -> rows.put("row:" + i, "a"));
        one.startChild(spec("row:by-hand", "a"));
        one.startChild(spec("rower", "a"));
        ExecutorService threads = Executors.newCachedThreadPool();
        Runnable sync = () -> Stream.of(one, other, one, other)
                .map(node -> CompletableFuture.runAsync(
                        () -> node.ensureAll(
                                "row:",
                                () -> rows.entrySet().stream()
                                        .map(row -> spec(row.getKey(), row.getValue()))
                                        .toList()),
                        threads))
                .toList()
                .forEach(CompletableFuture::join);

        sync.run();
        rows.keySet().forEach(name -> assertThat(call(name)).isEqualTo("a 1"));
        rows.put("row:1", "b");
        rows.remove("row:2");
        sync.run();

        threads.shutdown();
        assertThat(namesWith("row:")).containsExactlyInAnyOrderElementsOf(rows.keySet());
        assertThat(call("row:1")).isEqualTo("b 2");
        assertThat(startsOf("row:1")).containsExactly("a", "b");
        assertThat(startsOf("row:3")).containsExactly("a");
        assertThat(call("rower")).isEqualTo("a 1");
    }

    /** An admin edits the rows and the other replica applies them, just after a certain read of this replica. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void oldRowsUndoNothing(int staleRead) {
        String prefix = "stale" + staleRead + ":";
        one.ensure(spec(prefix + "edited", "first"));
        call(prefix + "edited");
        List<ChildSpec> old = List.of(spec(prefix + "edited", "old"), spec(prefix + "deleted", "old"));
        List<ChildSpec> latest = List.of(spec(prefix + "edited", "new"), spec(prefix + "added", "new"));
        AtomicInteger reads = new AtomicInteger();

        one.ensureAll(prefix, () -> {
            if (reads.incrementAndGet() == staleRead) {
                other.ensureAll(prefix, () -> latest);
                call(prefix + "added");
            }
            return reads.get() <= staleRead ? old : latest;
        });

        assertThat(namesWith(prefix)).containsExactly(prefix + "added", prefix + "edited");
        assertThat(call(prefix + "added")).isEqualTo("new 2");
        assertThat(call(prefix + "edited")).isEqualTo("new 2");
        assertThat(startsOf(prefix + "edited")).containsExactly("first", "new");
    }

    @Test
    void aBadRowOrListRemovesNothing() {
        one.ensure(spec("bad:1", "a"));

        assertThatThrownBy(() -> one.ensureAll(
                        "bad:", () -> List.of(ChildSpec.of("unknown").name("bad:1"), spec("bad:2", "a"))))
                .isInstanceOf(UnknownChildTypeException.class);
        assertThatThrownBy(() -> one.ensureAll("bad:", () -> List.of(spec("good:1", "a"), spec("bad:3", "a"))))
                .hasMessageContaining("lacks the prefix");
        assertThatThrownBy(() -> one.ensureAll(
                        "bad:",
                        () -> List.of(
                                spec("bad:1", "a"),
                                spec("bad:1", "b"),
                                spec("bad:2", "a"),
                                spec("bad:3", "a"),
                                spec("bad:4", "a"))))
                .hasMessageContaining("two specs");
        assertThatThrownBy(() -> one.ensureAll("", List::of)).hasMessageContaining("needs a prefix");

        assertThat(namesWith("bad:")).containsExactly("bad:1", "bad:2", "bad:3", "bad:4");
    }

    @Test
    void nobodyChangesTheWorkersOfAnotherTenant() {
        for (String tenant : List.of("acme", "globex")) {
            TENANT.set(tenant);
            one.ensureAll("feed:", () -> List.of(spec("feed:" + tenant + ".1", "a")));
        }
        assertThatThrownBy(() -> one.ensure(spec("feed:acme.1", "b"))).isInstanceOf(OtherTenantException.class);
        assertThatThrownBy(() -> one.ensureAll("shared:", () -> List.of(spec("shared:1", "a"))))
                .hasMessageContaining("would be shared by all tenants");
        TENANT.remove();
        assertThatThrownBy(() -> one.ensureAll("feed:", () -> List.of(spec("feed:acme.2", "a"))))
                .isInstanceOf(OtherTenantException.class);
        assertThat(namesWith("shared:")).isEmpty();
        one.ensureAll("feed:", List::of);
        assertThat(namesWith("feed:")).containsExactly("feed:acme.1", "feed:globex.1");

        TENANT.set("acme");
        one.ensureAll("feed:", List::of);

        TENANT.remove();
        assertThat(namesWith("feed:")).containsExactly("feed:globex.1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hang", "deaf"})
    void anUpdateInterruptsAStartAndKeepsTheState(String address) {
        ChildSpec fragile = spec(address, "a").intensity(0, Duration.ofHours(1));
        one.startChild(fragile);
        call(address);
        one.ensure(fragile.args(address));
        await().until(() -> startsOf(address).contains(address));

        other.update(fragile.args(address).answers(IllegalStateException.class)); // needs no new start
        other.update(fragile.args("b"));

        assertThat(call(address)).isEqualTo("b 2");
        assertThat(startsOf(address)).containsExactly("a", address, "b");
        assertThat(one.whereis(address).orElseThrow().failures()).isEmpty();
        if (address.equals("deaf")) {
            assertStaysUntilItsOldStartReturns(address);
        }
    }

    private static void assertStaysUntilItsOldStartReturns(String name) {
        SupervisorNode host = one.whereis(name).orElseThrow().node();
        SupervisorNode target = cluster.nodes
                .get(host.equals(cluster.nodes.get(0).self()) ? 1 : 0)
                .self();
        CompletableFuture<?> move =
                CompletableFuture.runAsync(() -> one.operations().move(name, target));

        await().during(Duration.ofSeconds(1)).until(() -> startsOf(name).size() == 3);
        assertThat(call(name)).isEqualTo("b 3");
        FeedChild.END_OF_DEAFNESS.complete(null);
        move.join();
        await().until(() -> startsOf(name).size() == 4);
        assertThat(call(name)).isEqualTo("b 4");
        assertThat(one.whereis(name).orElseThrow().node().id()).isEqualTo(target.id());
    }

    @Test
    void aFirstStartThatHangsCanBeRestartedMovedAndUpdated() {
        SupervisorNode first = cluster.nodes.get(0).self();
        CompletableFuture<ChildRef> start =
                one.startChildAsync(spec("first", "hang").preferredNode(first.name()));
        await().until(() -> startsOf("first").size() == 1);

        assertThat(one.operations().restart("first")).isTrue();
        await().until(() -> startsOf("first").size() == 2);
        assertThat(one.operations().move("first", cluster.nodes.get(1).self())).isTrue();
        await().until(() -> startsOf("first").size() == 3);
        other.update(spec("first", "hang").requiredNode(first.name()));
        await().until(() -> startsOf("first").size() == 4);
        assertThat(one.whereis("first").orElseThrow().node()).isEqualTo(first);
        one.update(spec("first", "a"));

        assertThat(start.join().<String>call("count")).isEqualTo("a 1");
    }

    @Test
    void aTemporaryWorkerGoesWithItsNodeAndAnotherOneNamesIt() {
        SupervisorNode node = cluster.nodes.get(1).self();
        ChildSpec temporary = spec("temporary", "a").restart(Restart.TEMPORARY).requiredNode(node.name());
        one.startChild(temporary);
        one.startChild(spec("permanent", "a").requiredNode(node.name()));
        one.startChild(spec("sleeping", "a").requiredNode(node.name()).passivateAfter(Duration.ofMillis(1)));
        await().until(() -> one.whereis("sleeping").orElseThrow().status() == ChildStatus.PASSIVE);

        one.operations().drain(node);
        try {
            await().until(() -> one.whereis("temporary").isEmpty());
            for (Runnable start : List.<Runnable>of(
                    () -> one.startChild(temporary),
                    () -> other.getOrStart("temporary", temporary),
                    () -> one.ensure(temporary),
                    () -> one.update(temporary.name("permanent")))) {
                assertThatThrownBy(start::run)
                        .isInstanceOf(NodeUnavailableException.class)
                        .hasMessageContaining("'" + node.name() + "'");
            }
            await().until(() -> one.whereis("permanent").orElseThrow().status() == ChildStatus.WAITING);
            for (String name : List.of("permanent", "sleeping")) {
                assertThatThrownBy(() -> one.call(name, "count", Duration.ofSeconds(1)))
                        .hasMessageContaining("required node '" + node.name() + "'")
                        .hasMessageNotContaining("threads");
            }
        } finally {
            await().ignoreExceptions().untilAsserted(() -> one.operations().undrain(node));
        }
        assertThat(call("permanent")).isEqualTo("a 1");
        assertThat(one.whereis("temporary")).isEmpty();
    }
}
