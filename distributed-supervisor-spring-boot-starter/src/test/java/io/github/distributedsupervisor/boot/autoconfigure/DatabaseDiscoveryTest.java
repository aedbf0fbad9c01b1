package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.HazelcastInstance;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Members without a supervisor find each other through the database. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class DatabaseDiscoveryTest {

    private final TestDatabase database = TestDatabase.inMemory();
    private final int port = 23_000 + 10 * ThreadLocalRandom.current().nextInt(900);
    private final List<AnnotationConfigApplicationContext> started = new CopyOnWriteArrayList<>();

    @ImportAutoConfiguration({
        DataSourceAutoConfiguration.class,
        SupervisorHazelcastAutoConfiguration.class,
        HazelcastAutoConfiguration.class,
        SupervisorStoreAutoConfiguration.class
    })
    static class Member {}

    @AfterEach
    void stop() {
        started.forEach(AnnotationConfigApplicationContext::close);
    }

    private HazelcastInstance start() {
        return start(config -> {});
    }

    private HazelcastInstance start(HazelcastConfigCustomizer customizer) {
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        TestPropertyValues.of(database.mode("shop"))
                .and("distributed-supervisor.cluster.port=" + port)
                .applyTo(context);
        context.register(Member.class);
        context.registerBean(HazelcastConfigCustomizer.class, () -> customizer);
        context.refresh();
        started.add(context);
        return context.getBean(HazelcastInstance.class);
    }

    private static int size(HazelcastInstance member) {
        return member.getCluster().getMembers().size();
    }

    private List<String> addresses() {
        return database.sql().queryForList("SELECT address FROM supervisor_member", String.class);
    }

    @Test
    void membersThatStartTogetherFormOneClusterWithoutAMerge() {
        HazelcastConfigCustomizer noMerge =
                config -> config.setProperty("hazelcast.merge.first.run.delay.seconds", "999");
        List<CompletableFuture<HazelcastInstance>> starts = Stream.generate(
                        () -> CompletableFuture.supplyAsync(() -> start(noMerge), task -> new Thread(task).start()))
                .limit(3)
                .toList();
        List<HazelcastInstance> members =
                starts.stream().map(CompletableFuture::join).toList();

        await().until(() -> members.stream().allMatch(member -> size(member) == 3));
        assertThat(addresses()).hasSize(3);
        stop();
        assertThat(addresses()).isEmpty();
    }

    @Test
    void memberStartsAloneBesideASilentAddressAndMergesLater(CapturedOutput output) throws IOException {
        HazelcastInstance first = start();
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + silent.getLocalPort();
            database.sql().update("UPDATE supervisor_member SET address = ?", address);

            HazelcastInstance second = start();

            assertThat(output).contains("starts alone", Integer.toString(silent.getLocalPort()));
            database.sql().update("DELETE FROM supervisor_member WHERE address = ?", address);
            await().atMost(Duration.ofSeconds(45)).until(() -> size(first) == 2 && size(second) == 2);
        }
    }

    @Test
    void refusedMemberDoesNotStartAlone() {
        start();

        assertThatThrownBy(() -> start(config -> config.setProperty("hazelcast.partition.count", "7")))
                .hasMessageContaining("Node failed to start");
        await().untilAsserted(() -> assertThat(addresses()).hasSize(1));
    }

    @Test
    void memberOfAnotherVersionStaysApartAndATerminatedOneWithdraws() {
        HazelcastInstance first = start();
        HazelcastInstance other = start(config -> config.setClusterName("shop-hz9.9"));

        assertThat(List.of(size(first), size(other))).containsOnly(1);
        other.getLifecycleService().terminate();
        await().untilAsserted(() -> assertThat(addresses()).hasSize(1));
    }

    @Test
    void addressIsWrittenAgainAfterAnOutage(CapturedOutput output) {
        start();
        database.sql().execute("ALTER TABLE supervisor_member RENAME TO away");
        await().until(() -> output.getAll().contains("Cannot renew the address"));

        database.sql().execute("DELETE FROM away; ALTER TABLE away RENAME TO supervisor_member");

        await().untilAsserted(() -> assertThat(addresses()).hasSize(1));
    }
}
