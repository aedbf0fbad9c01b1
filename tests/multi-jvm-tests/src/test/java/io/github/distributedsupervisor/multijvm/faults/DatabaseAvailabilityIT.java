package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.TimeLimits;
import io.github.distributedsupervisor.multijvm.faults.Outcome.Work;
import io.github.distributedsupervisor.multijvm.faults.ShopClients.Load;
import io.github.distributedsupervisor.multijvm.shop.Cart;
import io.github.distributedsupervisor.multijvm.shop.ShopApplication;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * A web application with the guide's settings stays up when a container or the database fails. A plain endpoint on the
 * same threads is the control. Each scenario can run alone, and their order only saves starts.
 *
 * <p>Like a container, each replica has a new address and a new lock directory, and its address disappears when it
 * ends. The probes for liveness and readiness run each second, and wait 5 s.
 *
 * <p>Each method asserts which requests may fail, and checks its target time with {@code -Dtime-limits=true}. After
 * each scenario, the clients retry their failed orders. Each order must then have one row, one handled event and one
 * handled message. No cart or job may have had two instances at once.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DatabaseAvailabilityIT {

    private static final int ENTITIES = 2_000;
    private static final int LISTENER_SLOTS = 4;

    private @Nullable Shop shared;
    private boolean databaseHasFailed;

    private Shop begin(int replicas, Load load) throws Exception {
        if (shared == null || !shared.isSettled() || databaseHasFailed) {
            close();
            shared = Shop.create();
        }
        Shop shop = shared;
        shop.begin(replicas, load);
        return shop;
    }

    @AfterAll
    void close() throws IOException {
        Shop shop = shared;
        shared = null;
        databaseHasFailed = false;
        if (shop != null) {
            shop.close();
        }
    }

    @Test
    @Order(1)
    void onlyReplicaIsKilled() throws Exception {
        replaceAll(1, "the only replica is killed and replaced");
    }

    @Test
    @Order(2)
    void bothReplicasAreKilled() throws Exception {
        replaceAll(2, "both replicas are killed and replaced");
    }

    private void replaceAll(int replicas, String event) throws Exception {
        Shop shop = begin(replicas, Load.STEADY);
        long killed = shop.replicas.kill(shop.replicas.indexes());
        shop.replicas.scaleTo(replicas);
        Outcomes outcomes = shop.end(event);

        assertThat(outcomes.failures(Work.PLAIN, Work.PROBE)).isEmpty();
        assertThat(outcomes.failures(Work.ENTITY)).isEmpty();
        TimeLimits.check(
                event + ", from the first plain answer",
                behindPlain(outcomes, killed, allBackAt(outcomes, killed)),
                Duration.ofSeconds(15));
    }

    /** Kills the host of a cart under light load, and then those of the listener and the job under steady load. */
    @Test
    @Order(3)
    void oneOfTwoIsKilled() throws Exception {
        Shop shop = begin(2, Load.LIGHT);
        List<Long> kills = new ArrayList<>(List.of(killHostOf(shop, "cart:1")));
        List<Outcome> failedUnderLightLoad = shop.outcomes().failures(Work.ENTITY);
        shop.load(Load.STEADY);
        for (String child : List.of(ShopApplication.LISTENER + ":events", ShopApplication.JOB)) {
            shop.scaleTo(2);
            kills.add(killHostOf(shop, child));
        }
        Outcomes outcomes = shop.end("one of two replicas is killed, three times");

        assertThat(outcomes.failures(Work.PLAIN, Work.PROBE)).isEmpty();
        assertThat(failedUnderLightLoad).isEmpty();
        long longest = kills.stream()
                .mapToLong(killed -> allBackAt(outcomes, killed) - killed)
                .max()
                .orElseThrow();
        TimeLimits.check("until all work flows after a kill", Duration.ofNanos(longest), Duration.ofSeconds(10));
    }

    private static long killHostOf(Shop shop, String child) throws Exception {
        long killed = shop.replicas.kill(List.of(shop.replicas.hostOf(child)));
        shop.awaitCalm();
        return killed;
    }

    @Test
    @Order(4)
    void rollingUpdate() throws Exception {
        Shop shop = begin(2, Load.STEADY);
        for (int replaced = 0; replaced < 2; replaced++) {
            shop.replicas.scaleTo(3);
            shop.replicas.scaleTo(2);
        }
        Outcomes outcomes = shop.end("a rolling update");

        assertThat(outcomes.failures(Work.PLAIN, Work.PROBE, Work.ENTITY)).isEmpty();
    }

    @Test
    @Order(5)
    void pauseRemovesNobody() throws Exception {
        Shop shop = begin(2, Load.LIGHT);
        List<Map<String, Long>> before = shop.replicas.askAll("membership");
        for (int index : shop.replicas.indexes()) {
            shop.replicas.node(index).pause();
            Thread.sleep(8_000);
            shop.replicas.node(index).resume();
            shop.awaitCalm();
        }
        Outcomes outcomes = shop.end("each of two replicas in turn is paused for 8 s");

        assertThat(shop.replicas.askAll("membership")).isEqualTo(before);
        assertThat(outcomes.failures(Work.PLAIN, Work.ENTITY)).isEmpty();
    }

    /** Lets a cart hang for longer than the timeout of a call. Its callers would take all threads within 5 s. */
    @Test
    @Order(6)
    void oneEntityHangs() throws Exception {
        Shop shop = begin(2, Load.WITH_HANGING_CART);
        shop.hold(ShopClients.HANGING_CART, 1);
        Thread.sleep(30_000);
        shop.release();
        long released = System.nanoTime();
        Outcomes outcomes = shop.end("another entity, which most requests call, hangs for 30 s");

        assertThat(outcomes.failures(Work.PLAIN, Work.PROBE)).isEmpty();
        assertThat(outcomes.failures(Work.ENTITY)).isEmpty();
        assertThat(outcomes.of(Work.HANGING)).anyMatch(each -> each.began() > released && each.succeeded());
    }

    @Test
    @Order(7)
    void databaseRestarts() throws Exception {
        Shop shop = begin(2, Load.NONE);
        addToIdleCarts(shop, 1);
        shop.begin(2, Load.STEADY);
        assertThat(shop.replicas.count("running cart:idle-.*")).isEqualTo(ENTITIES);
        databaseHasFailed = true;
        Duration outage = Duration.ofSeconds(20);
        shop.database.restartAfter(outage);
        long down = System.nanoTime() - outage.toNanos();
        Outcomes outcomes = shop.end("the database is down for 20 s, with 2,000 running entities");

        addToIdleCarts(shop, 2);
        TimeLimits.check(
                "until calls work after a restart, from the first plain answer",
                behindPlain(outcomes, down, outcomes.backAt(Work.ENTITY, down).orElseThrow()),
                Duration.ofSeconds(10));
    }

    private static void addToIdleCarts(Shop shop, long expectedInEach) throws InterruptedException {
        NodeProcess node = shop.replicas.node(shop.replicas.indexes().get(0));
        int batch = 100;
        for (int from = 0; from < ENTITIES; from += batch) {
            assertThat(node.ask("add " + from + " " + (from + batch))).containsEntry("count", expectedInEach * batch);
        }
    }

    /** Also the work that hangs goes on, with the default URL of each driver. */
    @Test
    @Order(8)
    void databaseFailsOverSilently() throws Exception {
        Shop shop = begin(2, Load.STEADY);
        long silenced = silence(shop);
        Outcomes outcomes = shop.end("the database fails over, and open connections fall silent");

        TimeLimits.check(
                "until all work flows after a silent failover",
                Duration.ofNanos(allBackAt(outcomes, silenced) - silenced),
                Duration.ofMinutes(1));
    }

    /**
     * Silences the connections in the transactions of two carts and of all the listener's slots, and awaits the end of
     * the turn with a timeout. Returns when they fell silent.
     */
    private long silence(Shop shop) throws Exception {
        databaseHasFailed = true;
        shop.hold(ShopApplication.LISTENER, LISTENER_SLOTS);
        shop.hold(Cart.WITH_TIMEOUT, 1);
        shop.hold("1", 1);
        shop.network.silenceDatabaseConnections();
        long silenced = System.nanoTime();
        shop.database.endSessions(FaultDatabase.Sessions.ALL); // a new primary has none of their locks
        shop.release();
        Shop.patiently("the end of the turn with a timeout")
                .until(() -> shop.replicas.count("caught " + Cart.WITH_TIMEOUT) == 0);
        Duration turn = Duration.ofNanos(System.nanoTime() - silenced);
        TimeLimits.check("until a turn with a timeout of 10 s ends", turn, Duration.ofSeconds(30));
        return silenced;
    }

    @Test
    @Order(9)
    @EnabledIfSystemProperty(named = "mariadb.product", matches = "mariadb")
    void oldPrimaryStaysReadOnly() throws Exception {
        Shop shop = begin(2, Load.NONE);
        databaseHasFailed = true;
        try (MariaDbReplica replica = new MariaDbReplica((FaultMysql) shop.database)) {
            FaultDatabase promoted = replica.start();
            promoted.execute("""
                    create table used_attempt (failure text);
                    create trigger note_attempt after update on supervised_message for each row
                    insert into used_attempt select new.failure from dual where new.attempts > old.attempts
                    """);
            shop.begin(2, Load.STEADY);
            shop.hold(ShopApplication.STOCK, 1);
            shop.hold(ShopApplication.LISTENER, LISTENER_SLOTS);
            replica.promote(shop.network);
            long switched = System.nanoTime();
            shop.follow(promoted);
            shop.release();
            Outcomes outcomes = shop.end("the database fails over, and open connections become read-only");

            assertThat(promoted.query("select failure from used_attempt")).isEmpty();
            TimeLimits.check(
                    "until all work flows after a promotion",
                    Duration.ofNanos(allBackAt(outcomes, switched) - switched),
                    Duration.ofMinutes(1));
        }
    }

    private static long allBackAt(Outcomes outcomes, long fault) {
        return Outcomes.REGULAR.stream()
                .mapToLong(work -> outcomes.backAt(work, fault).orElseThrow())
                .max()
                .orElseThrow();
    }

    private static Duration behindPlain(Outcomes outcomes, long fault, long back) {
        return Duration.ofNanos(back - outcomes.backAt(Work.PLAIN, fault).orElseThrow());
    }
}
