package io.github.distributedsupervisor.multijvm.faults;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.zaxxer.hikari.HikariDataSource;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.operations.NodeRole;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The commands of a {@link DatabaseNode}. Each answer is a line of {@code name=number} words. */
final class DatabaseCommands {

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseCommands.class);
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final int AT_ONCE = 10;

    private final NodeCommands common;
    private final HazelcastInstance hazelcast;
    private final DistributedSupervisor supervisor;
    private final HikariDataSource pool;
    private final TallyCalls tallies;
    private final List<Connection> held = new ArrayList<>();

    DatabaseCommands(
            NodeCommands common,
            HazelcastInstance hazelcast,
            DistributedSupervisor supervisor,
            HikariDataSource pool,
            TallyLog log) {
        this.common = common;
        this.hazelcast = hazelcast;
        this.supervisor = supervisor;
        this.pool = pool;
        this.tallies = new TallyCalls(supervisor, log);
    }

    String answer(String line) {
        String[] words = line.split(" ", -1);
        try {
            return switch (words[0]) {
                case "role" -> role();
                case "member" -> member();
                case "commit-all" -> commitAll(Integer.parseInt(words[1]));
                case "try-call" -> tryCall(words[1]);
                case "record" -> tallies.record(Long.parseLong(words[1]));
                case "call-all" ->
                    tallies.callAll(
                            words[1],
                            words[2],
                            Integer.parseInt(words[3]),
                            Integer.parseInt(words[4]),
                            words.length > 5 ? Duration.ofSeconds(Long.parseLong(words[5])) : TallyCalls.PATIENCE);
                case "local-with" ->
                    "local="
                            + supervisor.localChildren().keySet().stream()
                                    .filter(name -> name.contains(words[1]))
                                    .count();
                case "hold-pool" -> holdPool();
                case "release-pool" -> releasePool();
                default -> common.run(words);
            };
        } catch (IOException | InterruptedException | SQLException | RuntimeException e) {
            LOG.error("command {} failed", line, e);
            return "error=" + e.getClass().getSimpleName();
        }
    }

    /** The kind of the role is a word of its own, such as {@code ACTIVE=1}. */
    private String role() {
        NodeRole role = supervisor.operations().role().orElseThrow();
        return role.kind() + "=1 term=" + role.term() + " listed="
                + role.activeNodes().size() + " problem=" + (role.databaseProblem() == null ? 0 : 1) + " local="
                + supervisor.localChildren().size() + " waits=" + (role.remaining() == null ? 0 : 1);
    }

    private String member() {
        Member oldest = hazelcast.getCluster().getMembers().iterator().next();
        return "oldest=" + (oldest.localMember() ? 1 : 0) + " minor="
                + oldest.getVersion().getMinor();
    }

    private String commitAll(int children) {
        for (int from = 0; from < children; from += AT_ONCE) {
            CompletableFuture.allOf(IntStream.range(from, Math.min(children, from + AT_ONCE))
                            .mapToObj(i -> supervisor.callAsync(CounterChild.nameOf(i), CounterChild.COMMIT, PATIENCE))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        }
        return "committed=" + children;
    }

    private String tryCall(String name) {
        long began = System.nanoTime();
        try {
            supervisor.call(name, CounterChild.COUNT, PATIENCE);
            return "refused=0";
        } catch (SupervisorException e) {
            LOG.info("the call failed: {}", e.toString());
            return "refused=1 millis="
                    + Duration.ofNanos(System.nanoTime() - began).toMillis();
        }
    }

    /** Takes all connections of the application. */
    private String holdPool() throws SQLException {
        while (held.size() < pool.getMaximumPoolSize()) {
            held.add(pool.getConnection());
        }
        return "held=" + held.size();
    }

    private String releasePool() throws SQLException {
        for (Connection connection : held) {
            connection.close();
        }
        held.clear();
        return "held=0";
    }
}
