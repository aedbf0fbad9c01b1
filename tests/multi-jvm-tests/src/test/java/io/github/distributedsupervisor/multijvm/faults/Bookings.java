package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.multijvm.bookings.BookingApplication;
import io.github.distributedsupervisor.multijvm.bookings.BookingSql;
import io.github.distributedsupervisor.multijvm.bookings.Point;
import io.github.distributedsupervisor.multijvm.faults.BookingClients.Call;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/** The {@link BookingApplication} on a cluster, with its clients and the checks of its tables. */
final class Bookings implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(500);

    final DatabaseCluster cluster;
    final BookingClients clients;

    /** Not below the logs, because the path of a socket must be short. */
    private final Path sockets = Files.createTempDirectory("bookings");

    private final Sql sql;
    private Integer[] replicas = {};
    private Predicate<Call> mayBeGone = call -> false;

    interface Sql {
        List<String> query(String statements) throws IOException, InterruptedException;
    }

    /** A turn that waits at a {@link Point}, since about this time in nanoseconds. */
    record Caught(int node, String child, String key, long since) {}

    Bookings(DatabaseCluster cluster) throws Exception {
        this(cluster, cluster.database::query);
    }

    /** Starts no node. The first crash of a child quarantines it, so no fault may count as one. */
    Bookings(DatabaseCluster cluster, Sql sql) throws Exception {
        this.cluster = cluster;
        this.sql = sql;
        this.clients = new BookingClients(sockets);
        sql.query(BookingSql.of(cluster.database.url()).tables());
        cluster.addOption("-Dspring.main.sources=" + BookingApplication.class.getName());
        cluster.addOption("-D" + BookingApplication.SOCKETS + "=" + sockets);
        Stream.of("call-timeout=10s", "restart.max-restarts=0", "cluster.heartbeat-timeout=8s")
                .forEach(setting -> cluster.addOption("-Ddistributed-supervisor." + setting));
    }

    /** Starts the replicas 0 and 1, and the calls. */
    void start() throws Exception {
        start(clients::startCalls);
    }

    void start(Runnable calls) throws Exception {
        cluster.start(0, 1);
        useReplicas(0, 1);
        awaitWhole();
        calls.run();
        clients.awaitMore(50);
    }

    void useReplicas(Integer... indexes) {
        replicas = indexes;
        clients.useReplicas(indexes);
    }

    List<Integer> replicas() {
        return List.of(replicas);
    }

    /** Waits until all replicas are active and in one cluster. */
    void awaitWhole() {
        cluster.awaitActive(Stream.of(replicas).mapToInt(Integer::intValue).toArray());
        for (int replica : replicas) {
            await("the cluster, as node " + replica + " sees it")
                    .atMost(BookingClients.PATIENCE)
                    .pollInterval(POLL)
                    .ignoreException(IllegalStateException.class) // a node that merges answers no question
                    .until(
                            () -> cluster.node(replica).ask("status"),
                            status -> status.get("nodes") == replicas.length && status.get("unreachable") == 0);
        }
    }

    /** The kind is {@code state}, {@code row}, {@code patient} or {@code job}. */
    Caught catchTurn(int node, String kind, Point point) {
        String[] words = ask(node, "catch " + kind + " " + point).split(" ", -1);
        return new Caught(node, words[0], words[1], System.nanoTime());
    }

    void release(Caught turn) {
        ask(turn.node(), "release");
    }

    String ask(int node, String request) {
        String answer = clients.send(node, request, BookingClients.PATIENCE);
        assertThat(answer).as("the answer of node %d to %s", node, request).startsWith(BookingClients.OK);
        return answer.substring(BookingClients.OK.length());
    }

    int hostOf(String child) {
        return await(child)
                .pollInterval(POLL)
                .until(() -> cluster.node(replicas[0]).ask("where " + child), where -> where.get("running") == 1)
                .get("host")
                .intValue();
    }

    long rowsOf(Caught turn) throws Exception {
        return number(
                turn.child().equals("job")
                        ? "select count(*) from job_run where due = " + turn.key()
                        : "select count(*) from booking where request = '" + turn.key() + "'");
    }

    long number(String query) throws Exception {
        return Long.parseLong(sql.query(query).get(0));
    }

    /** The database has gone back to the first of these times at the second. */
    void excuseCallsBetween(long backup, long restored) {
        mayBeGone = mayBeGone.or(call -> call.ended() > backup && call.began() < restored);
    }

    /** What is wrong with the tables. Calls may be under way. */
    List<String> violations() throws Exception {
        List<Call> confirmed = clients.confirmed();
        BookingAudit audit = audit();
        confirmed.stream().filter(mayBeGone.negate()).forEach(audit::check);
        List<String> all = new ArrayList<>(audit.violations());
        all.addAll(sql.query("select 'two runs for ' || due from job_run group by due having count(*) > 1"));
        all.addAll(sql.query("""
                select 'the balance differs from the rows of ' || child
                from (select child, total, 1 as side from balance
                      union all select child, sum(amount), -1 from booking where child like 'row:%' group by child) sides
                group by child having count(total) <> 2 or sum(side * total) <> 0"""));
        all.addAll(sql.query("select 'quarantined: ' || child_name from supervised_child where phase = 'QUARANTINED'"));
        return all;
    }

    BookingAudit audit() throws Exception {
        return new BookingAudit(sql.query(BookingAudit.QUERY));
    }

    void assertTables(String when) throws Exception {
        List<String> all = violations();
        assertThat(all.stream().limit(10))
                .as("%d violations %s; see %s", all.size(), when, cluster.processes.directory())
                .isEmpty();
    }

    void awaitJob() throws Exception {
        String latest = "select coalesce(max(due), 0) from job_run";
        long before = number(latest);
        await("a run of the job")
                .atMost(BookingClients.PATIENCE)
                .pollInterval(POLL)
                .until(() -> number(latest) > before);
    }

    /** Asks each child that has a row. */
    void assertStatesAgreeWithRows() throws Exception {
        Map<String, Long> sums = audit().sums();
        assertThat(clients.totalsOf(sums.keySet())).as("the states").containsExactlyInAnyOrderEntriesOf(sums);
    }

    /** Ends the calls, waits for the reminders, and checks everything. */
    void judge() throws Exception {
        clients.stop();
        awaitWhole();
        awaitJob();
        List<Call> confirmed = clients.confirmed();
        await().pollInterval(POLL)
                .untilAsserted(() -> assertThat(confirmed.stream().filter(audit()::awaitsReminder))
                        .as("calls whose reminders have not run")
                        .isEmpty());
        assertTables("at the end");
        assertStatesAgreeWithRows();
        assertThat(cluster.node(replicas[0]).ask("status")).containsEntry("quarantined", 0L);
        BookingAudit audit = audit();
        System.out.println("SCENARIO " + cluster.processes.scenario() + ": confirmed=" + confirmed.size() + " rows="
                + audit.rows() + " runs=" + number("select count(*) from job_run") + " failed_attempts="
                + clients.failures());
    }

    @Override
    public void close() throws IOException {
        clients.close();
        FileSystemUtils.deleteRecursively(sockets);
    }
}
