package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.TestCertificate;
import io.github.distributedsupervisor.TimeLimits;
import io.github.distributedsupervisor.multijvm.shop.ShopApplication;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * Entities answer on one of two replicas, whatever happens to the other. Each scenario can run alone, and their order
 * only saves starts. The victim of a fault runs the first listener and some carts.
 *
 * <p>Each scenario prints its rows, and then asserts {@linkplain CalledShop#audit what no fault may break}. Its targets
 * come last: no call with {@code @Once} or a key fails, and with {@code -Dtime-limits=true} the gaps keep their limits.
 * With {@code -Dfaults.last-release=true}, the replicas are of the last release, and have no targets.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DatabaseReplicaFaultsIT {

    private static final Duration CALLERS_PAUSE = Duration.ofMillis(800);
    private static final Duration ENTITY_GAP = Duration.ofSeconds(2);
    private static final Duration LISTENERS_AFTER_KILL = Duration.ofSeconds(5);
    private static final Duration LISTENERS_AFTER_SILENCE = Duration.ofSeconds(7);
    private static final Duration SEPARATED_CALL = Duration.ofSeconds(1);

    /** Long enough for Hazelcast to remove the member, and for the other node to act on that. */
    private static final Duration FAULT = Duration.ofSeconds(28);

    private static final Duration WARM_UP = Duration.ofSeconds(5);

    private @Nullable CalledShop shared;
    private CalledShop shop;
    private ShopReplicas replicas;
    private SoftAssertions targets;
    private boolean recovered;
    private boolean audited;

    @BeforeEach
    void begin() throws Exception {
        if (shared == null || !recovered || !audited) {
            close();
            shared = new CalledShop(ShopClients.CARTS, CALLERS_PAUSE);
        }
        recovered = false;
        audited = false;
        shop = shared;
        replicas = shop.replicas;
        targets = new SoftAssertions();
        shop.begin(2);
        shop.awaitWhole();
    }

    @AfterEach
    void auditAndCheckTargets() throws Exception {
        shop.endCalls();
        shop.audit();
        audited = true;
        if (!ShopReplicas.LAST_RELEASE) {
            targets.assertAll();
        }
    }

    @AfterAll
    void close() throws IOException {
        CalledShop closing = shared;
        shared = null;
        if (closing != null) {
            closing.close();
        }
    }

    @Test
    @Order(1)
    void processIsKilled() throws Exception {
        afterKill("a process is killed", replicas.killProcess(victim()));
    }

    @Test
    @Order(2)
    void containerIsKilled() throws Exception {
        afterKill("a container is killed", replicas.kill(List.of(victim())));
    }

    private void afterKill(String event, long killed) throws Exception {
        CallPeriod period = row(event, killed, recover());

        limit(event + ", entities", period.entityGap(), ENTITY_GAP);
        limit(event + ", listeners", period.listenerGap(), LISTENERS_AFTER_KILL);
    }

    @Test
    @Order(3)
    void processIsFrozen() throws Exception {
        int victim = victim();
        replicas.takeOut(victim);
        replicas.freeze(victim);
        long began = System.nanoTime();
        long ended = hold(FAULT);
        replicas.thaw(victim);
        replicas.putBack(victim);

        afterSilence("a process is frozen", "the frozen process continues", began, ended);
    }

    @Test
    @Order(4)
    void machineIsSilent() throws Exception {
        int victim = victim();
        replicas.takeOut(victim);
        shop.shop.network.unplug(victim);
        long began = System.nanoTime();
        long ended = hold(FAULT);
        shop.shop.network.plugIn(victim);
        replicas.putBack(victim);

        afterSilence("a machine is silent", "the silent machine returns", began, ended);
    }

    private void afterSilence(String event, String end, long began, long ended) throws Exception {
        CallPeriod during = rowsOfFaultAndEnd(event, end, began, ended, 1);

        limit(event + ", listeners", during.listenerGap(), LISTENERS_AFTER_SILENCE);
    }

    @Test
    @Order(5)
    void networkIsPartitioned() throws Exception {
        List<Integer> both = replicas.indexes();
        victim();
        shop.shop.network.cutBetween(both.get(0), List.of(both.get(1)));
        long began = System.nanoTime();
        long ended = hold(FAULT);
        assertNewestIsAlone();
        replicas.heal();

        rowsOfFaultAndEnd("the network is partitioned", "the partition heals", began, ended, 2);
    }

    /** Returns the time of the fault. At its end, this many replicas must answer for each cart. */
    private CallPeriod rowsOfFaultAndEnd(String event, String end, long began, long ended, int answering)
            throws Exception {
        long whole = recover();
        CallPeriod during = row(event, began, ended);
        CallPeriod after = row(end, ended, whole);

        targets.assertThat(shop.flowedBefore(ended, answering))
                .as("whether all work flows while %s", event)
                .isTrue();
        limit(event + ", entities", during.entityGap(), ENTITY_GAP);
        limit(end + ", entities", after.entityGap(), ENTITY_GAP);
        return during;
    }

    /** The first calls of a new process load its classes, so their times have a row of their own. */
    @Test
    @Order(6)
    void replicasNeverReachEachOther() throws Exception {
        replicas.scaleTo(1);
        replicas.separateNewOnes();
        long began = System.nanoTime();
        replicas.scaleTo(2);
        long warm = hold(WARM_UP);
        long ended = hold(Duration.ofSeconds(15));
        assertNewestIsAlone();
        replicas.heal();
        long whole = recover();

        expectNoFailure(row("a replica starts that cannot reach the other", began, warm));
        CallPeriod separated = row("the replicas never reach each other", warm, ended);
        row("the separated replicas meet", ended, whole);
        expectNoFailure(separated);
        targets.assertThat(shop.flowedBefore(ended, 2))
                .as("whether all work flows")
                .isTrue();
        targets.assertThat(separated.runsOfMethods())
                .as("runs of the methods")
                .isEqualTo(separated.calls().count());
        limit("the longest call between separated replicas", separated.longestCall(), SEPARATED_CALL);
    }

    @Test
    @Order(7)
    void updateBringsAnotherHazelcast() throws Exception {
        Path other = Path.of(Objects.requireNonNull(System.getProperty("older-hazelcast.jar")));
        assertThat(other).exists();
        replicas.useHazelcast(other);

        update("an update brings another Hazelcast");
    }

    @Test
    @Order(8)
    void updateBringsAnSslBundle() throws Exception {
        TestCertificate members = TestCertificate.authority("members");
        Path key = Files.writeString(shop.shop.directory.resolve("members.key"), members.keyPem());
        Path certificate = Files.writeString(shop.shop.directory.resolve("members.crt"), members.certificatePem());
        replicas.addOption("-Ddistributed-supervisor.cluster.ssl.bundle=members");
        replicas.addOption("-Dspring.ssl.bundle.pem.members.keystore.private-key=file:" + key);
        replicas.addOption("-Dspring.ssl.bundle.pem.members.keystore.certificate=file:" + certificate);
        replicas.addOption("-Dspring.ssl.bundle.pem.members.truststore.certificate=file:" + certificate);

        update("an update brings an SSL bundle");
    }

    /** Replaces both replicas as a Deployment does: an old one stops when a new one is ready. */
    private void update(String event) throws Exception {
        long began = System.nanoTime();
        replicas.scaleTo(3);
        assertNewestIsAlone();
        replicas.scaleTo(2);
        replicas.scaleTo(3);
        replicas.scaleTo(2);

        expectNoFailure(row(event, began, recover()));
    }

    private void assertNewestIsAlone() throws InterruptedException {
        List<Integer> all = replicas.indexes();
        assertThat(replicas.node(all.get(all.size() - 1)).ask("membership")).containsEntry("size", 1L);
    }

    /** Returns the host of the first listener. It has a cart by then, unless all seven belong to the other replica. */
    private int victim() throws InterruptedException {
        for (int second = 0; ; second++) {
            int host = replicas.hostOf(ShopApplication.LISTENER + ":events");
            long carts = replicas.node(host).ask("running cart:[0-9]").getOrDefault("count", 0L);
            if (carts > 0 || second == 15) {
                System.out.println("SEEN " + ShopReplicas.nameOf(host) + " runs the listener and " + carts + " carts");
                return host;
            }
            Thread.sleep(1_000);
        }
    }

    /** Returns the moment at which the time was over. */
    private static long hold(Duration time) throws InterruptedException {
        Thread.sleep(time.toMillis());
        return System.nanoTime();
    }

    /** Returns a moment at which the cluster was whole again, and all work flowed. */
    private long recover() {
        shop.awaitWhole();
        recovered = true;
        return System.nanoTime();
    }

    private CallPeriod row(String event, long from, long to) throws Exception {
        CallPeriod period = shop.between(from, to);
        ReplicaFaultTable.add(event, period);
        targets.assertThat(period.keyedFailures().stream().limit(3))
                .as("the first failed calls with @Once or a key when %s", event)
                .isEmpty();
        return period;
    }

    private void expectNoFailure(CallPeriod period) {
        targets.assertThat(period.plainFailures().stream().limit(3))
                .as("the first failed plain calls")
                .isEmpty();
    }

    private void limit(String what, Duration took, Duration limit) {
        if (!ShopReplicas.LAST_RELEASE) {
            targets.check(() -> TimeLimits.check(what, took, limit));
        }
    }
}
