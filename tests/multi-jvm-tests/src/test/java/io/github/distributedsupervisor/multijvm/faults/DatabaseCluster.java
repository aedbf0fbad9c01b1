package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.multijvm.faults.Referee.Gap;
import io.github.distributedsupervisor.multijvm.faults.Referee.Overlap;
import io.github.distributedsupervisor.operations.NodeRole.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A {@link FaultCluster} of {@link DatabaseNode}s whose database lists the nodes that may run children. Each node is
 * like a machine of its own, with its own address and its own directory for locks. All other settings are the defaults.
 */
final class DatabaseCluster implements AutoCloseable {

    static final Duration LEASE = Duration.ofSeconds(3);
    static final Duration DEFAULT_TOLERANCE = Duration.ofMinutes(2);

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final Duration POLL = Duration.ofMillis(200);

    final FaultNetwork network;
    final FaultDatabase database;
    final FaultCluster processes;

    private final Scenario scenario;
    private final List<String> options = new ArrayList<>();
    private Duration tolerance = DEFAULT_TOLERANCE;
    private int jobs;
    private int notLoaded;

    private DatabaseCluster(Scenario scenario, FaultNetwork network, FaultDatabase database) throws IOException {
        this.scenario = scenario;
        this.network = network;
        this.database = database;
        this.processes = new FaultCluster(scenario.in(network));
    }

    /** Launches no node yet. */
    static DatabaseCluster create(String name, int addresses) throws Exception {
        return create(name, addresses, 100);
    }

    static DatabaseCluster create(String name, int addresses, int children) throws Exception {
        Scenario scenario = Scenario.named("database-" + name)
                .nodes(addresses)
                .children(children)
                .heap("256m")
                .tick(Duration.ofMillis(100));
        System.out.println(scenario.name + ": seed=" + Scenario.SEED);
        FaultNetwork network = FaultNetwork.create(addresses);
        try {
            return new DatabaseCluster(scenario, network, FaultDatabase.in(network));
        } catch (Throwable e) {
            network.close();
            throw e;
        }
    }

    /** For the nodes that are launched from now on. */
    void tolerate(Duration outage) {
        tolerance = outage;
    }

    /** The nodes that are launched from now on also run the jobs of a {@link JobNode}. */
    void addJobs() throws Exception {
        database.execute(JobNode.LOCK_TABLE);
        options.addAll(
                List.of("-D" + DatabaseNode.WITH_JOBS + "=true", "-Dspring.task.scheduling.pool.size=" + JobNode.JOBS));
        jobs = JobNode.JOBS;
    }

    /** An option for the virtual machines that are launched from now on. It overrides the usual settings. */
    void addOption(String option) {
        options.add(option);
    }

    /** The nodes that are launched from now on are of the last release. */
    void useLastRelease() {
        processes.useLastRelease();
    }

    void useTheBuild() {
        processes.useTheBuild();
    }

    /** Whether the list says that the rows own the children. */
    boolean isMarked() throws IOException, InterruptedException {
        return database.number("select count(*) from supervisor_group where nodes like '~rows %'") == 1;
    }

    /** What all processes with this index have logged. */
    String logOf(int index) throws IOException {
        return Files.readString(processes.directory().resolve("node-" + index + ".log"), StandardCharsets.ISO_8859_1);
    }

    NodeProcess node(int index) {
        return processes.node(index);
    }

    /** Launches these nodes at once, and waits until their applications have started. */
    void start(int... indexes) throws Exception {
        for (int index : indexes) {
            List<String> settings = new ArrayList<>();
            settings.addAll(List.of(
                    "cluster.outage-tolerance=" + tolerance.toSeconds() + "s",
                    "cluster.lock-directory=" + processes.directory().resolve("locks-" + index)));
            launch(index, settings);
        }
        awaitReady(indexes);
    }

    /** Starts a node that has only these settings of the library, and its name. */
    void startWith(int index, String... settings) throws Exception {
        launch(index, List.of(settings));
        awaitReady(index);
    }

    /** Launches these nodes at once. Each has only the URL of its database, and a temporary folder of its own. */
    void startWithoutSettings(String url, int... indexes) throws Exception {
        for (int index : indexes) {
            Path temporary = Files.createDirectories(processes.directory().resolve("tmp-" + index));
            processes.launch(
                    index,
                    DatabaseNode.class,
                    List.of(
                            "-Dspring.datasource.url=" + url,
                            "-Dspring.main.web-application-type=none",
                            "-Djava.net.preferIPv4Stack=false",
                            "-Djava.io.tmpdir=" + temporary));
        }
        awaitReady(indexes);
    }

    private void launch(int index, List<String> settings) throws IOException {
        List<String> all = new ArrayList<>(List.of(
                "-Dspring.application.name=shop",
                "-Dspring.main.web-application-type=none",
                "-Dspring.datasource.url=" + database.url(),
                "-Ddistributed-supervisor.node-name=node-" + index));
        settings.forEach(setting -> all.add("-Ddistributed-supervisor." + setting));
        all.addAll(options);
        processes.launch(index, DatabaseNode.class, all);
    }

    private void awaitReady(int... indexes) throws InterruptedException {
        for (int index : indexes) {
            node(index).awaitReady();
        }
    }

    /** Starts all children through an active node. Each then stores a count above zero. */
    void startChildren(int index) throws InterruptedException {
        assertThat(node(index).ask("start 0 " + scenario.children)).containsEntry("started", (long) scenario.children);
        commitAll(index);
    }

    void commitAll(int index) throws InterruptedException {
        node(index).ask("commit-all " + scenario.children);
    }

    /** From now on these nodes call random children, which save a checkpoint in each call. */
    void load(int... indexes) throws InterruptedException {
        for (int index : indexes) {
            node(index)
                    .ask("load-commits " + (scenario.children - notLoaded) + " " + scenario.callsPerSecond + " "
                            + (Scenario.SEED + index) + " 1");
        }
    }

    /** From now on {@link #load} leaves out this many children, which are the last ones. */
    void spare(int children) {
        notLoaded = children;
    }

    Map<String, Long> role(int index) throws InterruptedException {
        return node(index).ask("role");
    }

    boolean isReady(int index) throws InterruptedException {
        return node(index).ask("readiness").containsKey("ACCEPTING_TRAFFIC");
    }

    boolean is(int index, Kind kind) throws InterruptedException {
        return role(index).containsKey(kind.name());
    }

    /** Waits until a node has this role and runs no child. */
    void awaitIdle(int index, Kind kind) {
        awaitRole(index, role -> role.containsKey(kind.name()) && role.get("local") == 0);
    }

    void awaitRole(int index, Predicate<Map<String, Long>> condition) {
        await("the role of node " + index).atMost(PATIENCE).pollInterval(POLL).until(() -> role(index), condition);
    }

    /** Waits until exactly these nodes are listed, and all of them are active and wait for no lost node. */
    void awaitActive(int... indexes) {
        for (int index : indexes) {
            awaitRole(
                    index,
                    role -> role.containsKey(Kind.ACTIVE.name())
                            && role.get("listed") == indexes.length
                            && role.get("waits") == 0);
        }
    }

    /** Waits until exactly these nodes are active, and each of them sees all children running. */
    void awaitAllRunningOn(int... indexes) {
        awaitActive(indexes);
        for (int index : indexes) {
            await("all children, as node " + index + " sees them")
                    .atMost(PATIENCE)
                    .pollInterval(POLL)
                    .ignoreException(IllegalStateException.class) // a node that merges answers no question
                    .until(
                            () -> node(index).ask("status"),
                            status -> FaultCluster.seesAll(status, indexes.length, scenario.children + jobs));
        }
    }

    /** Also waits until each of the nodes runs at least half of its share, and all records have their backups. */
    void awaitSpreadOver(int... indexes) {
        awaitAllRunningOn(indexes);
        for (int index : indexes) {
            awaitRole(index, role -> role.get("local") * 2 * indexes.length >= scenario.children + jobs);
        }
        await("the backups")
                .atMost(PATIENCE)
                .pollInterval(POLL)
                .until(() -> node(indexes[0]).ask("safe").get("safe") == 1);
    }

    /** Waits until one of two nodes is a standby, and returns it. */
    int awaitStandbyAmong(int one, int other) throws InterruptedException {
        await("a standby")
                .atMost(PATIENCE)
                .pollInterval(POLL)
                .until(() -> is(one, Kind.STANDBY) || is(other, Kind.STANDBY));
        return is(one, Kind.STANDBY) ? one : other;
    }

    /** Asserts that these nodes have this role for the whole time. */
    void assertStay(Kind kind, Duration time, int... indexes) throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        while (System.nanoTime() < end) {
            for (int index : indexes) {
                assertThat(role(index)).as("the role of node %d", index).containsKey(kind.name());
            }
            Thread.sleep(POLL.toMillis());
        }
    }

    StateHistory states() throws IOException {
        return StateHistory.read(processes.directory(), "*");
    }

    /** Only of the instances in the current process with this index. */
    StateHistory statesOn(int index) throws IOException {
        StateHistory states =
                StateHistory.read(processes.directory(), node(index).id());
        assertThat(states.storedAfter(Long.MIN_VALUE))
                .as("checkpoints of node %d", index)
                .isPositive();
        return states;
    }

    /** The longest time for which a child was away, of those that started again after this time. It is also printed. */
    Duration awaySince(long nanos, String what) throws IOException {
        List<Duration> gaps = processes.referee().gaps().stream()
                .filter(gap -> gap.to() > nanos)
                .map(Gap::duration)
                .toList();
        Duration longest = Verdict.quantile(gaps, 1);
        System.out.println("AWAY " + scenario.name + ", " + what + ": starts=" + gaps.size() + " p50_ms="
                + Verdict.quantile(gaps, 0.5).toMillis() + " max_ms=" + longest.toMillis());
        return longest;
    }

    /**
     * Ends the calls and asserts what holds in every scenario: each child runs, none ran twice at the same time, no
     * incarnation went back, and no stored checkpoint was lost. Only a call that a pause has interrupted may end beside
     * the next instance.
     */
    Verdict judge(int rounds) throws Exception {
        return judge(rounds, "");
    }

    /** @param more text to add to the printed line, beginning with a space */
    Verdict judge(int rounds, String more) throws Exception {
        processes.unloadAll();
        StateHistory states = states();
        Verdict verdict = Verdict.of(
                processes,
                rounds,
                gap -> true,
                " stored=" + states.storedAfter(Long.MIN_VALUE) + " stored_lost="
                        + states.lostCheckpoints().size() + more);
        assertThat(verdict.overlaps()).allMatch(Overlap::afterPause);
        assertThat(verdict.handledByReplaced())
                .as("handled by replaced instances")
                .isZero();
        assertThat(verdict.lost()).as("lost %s", verdict.example()).isEmpty();
        assertThat(verdict.several())
                .as("several instances %s", verdict.example())
                .isEmpty();
        assertThat(verdict.regressions()).isEmpty();
        assertThat(states.storedAfter(Long.MIN_VALUE)).as("stored checkpoints").isPositive();
        assertThat(states.lostCheckpoints()).isEmpty();
        assertThat(isMarked()).as("whether the rows own the children").isTrue();
        return verdict;
    }

    @Override
    public void close() throws IOException {
        try (network;
                database) {
            processes.close();
        }
    }
}
