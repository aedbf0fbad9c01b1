package io.github.distributedsupervisor.boot.nosettings;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * A team adds the starter and a data source, and sets nothing else. The tests set only the port and the lock directory,
 * to keep apart from other tests on this machine.
 */
abstract class NoSettingsContract {

    private final int port = 23_000 + 10 * ThreadLocalRandom.current().nextInt(900);
    private final List<ConfigurableApplicationContext> nodes = new ArrayList<>();

    /** Returns the properties of a data source for a database without tables. */
    abstract List<String> newDatabase(Path folder);

    @AfterEach
    void stopNodes() {
        nodes.forEach(ConfigurableApplicationContext::close);
    }

    private ConfigurableApplicationContext start(List<String> database, Path machine) {
        return start(database, machine, config -> {});
    }

    private ConfigurableApplicationContext start(
            List<String> database, Path machine, HazelcastConfigCustomizer network) {
        ConfigurableApplicationContext node = new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .registerShutdownHook(false)
                .properties(database.toArray(String[]::new))
                .properties(
                        "spring.application.name=shop",
                        "distributed-supervisor.cluster.port=" + port,
                        "distributed-supervisor.cluster.lock-directory=" + machine.resolve("locks"))
                .initializers(context -> context.getBeanFactory().registerSingleton("network", network))
                .run();
        nodes.add(0, node);
        return node;
    }

    private static DistributedSupervisor supervisorOf(ConfigurableApplicationContext node) {
        return node.getBean(DistributedSupervisor.class);
    }

    private static int membersOf(ConfigurableApplicationContext node) {
        return node.getBean(HazelcastInstance.class).getCluster().getMembers().size();
    }

    private static List<Instant> dueTimesOf(ConfigurableApplicationContext node) {
        return node.getBean(Shop.Invoices.class).dueTimes();
    }

    @Test
    void cartOfTheReadmeWorks(@TempDir Path folder) {
        ConfigurableApplicationContext node = start(newDatabase(folder), folder);
        JdbcClient jdbc = node.getBean(JdbcClient.class);
        jdbc.sql("create table orders (cart varchar(99), articles varchar(99))").update();
        Shop.Cart cart = supervisorOf(node).entity(Shop.Cart.class, "42");

        cart.add("tea");

        assertThat(List.of(cart.checkOut("key"), cart.checkOut("key"))).containsOnly("tea");
        assertThat(cart.summary()).isEmpty();
        assertThat(jdbc.sql("select articles from orders").query().singleColumn())
                .containsExactly("tea");
        await().until(() -> node.getBean(Shop.Mails.class).sent().equals(List.of("tea")));
        assertThat(jdbc.sql("select cluster_name from supervised_child").query().singleColumn())
                .containsOnly("shop");
    }

    @Test
    @Tag("slow")
    void durableWorkerKeepsItsStateOverARestart(@TempDir Path folder) {
        List<String> database = newDatabase(folder);
        try (ConfigurableApplicationContext first = start(database, folder)) {
            supervisorOf(first).startChild(ChildSpec.of(Shop.MeterChild.class).name("meter-1"));
            assertThat(supervisorOf(first).child("meter-1", Shop.Meter.class).count())
                    .isEqualTo(1);
        }

        assertThat(supervisorOf(start(database, folder))
                        .child("meter-1", Shop.Meter.class)
                        .count())
                .isEqualTo(2);
    }

    /** On two machines, both nodes listen on loopback and announce the same address, so neither reaches the other. */
    @Test
    @Tag("slow")
    void nodesThatCannotSeeEachOtherRunAJobOnceForEachDueTime(@TempDir Path one, @TempDir Path other) {
        List<String> database = newDatabase(one);
        ConfigurableApplicationContext first = start(database, one);
        String address = "127.0.0.1:"
                + first.getBean(HazelcastInstance.class)
                        .getCluster()
                        .getLocalMember()
                        .getAddress()
                        .getPort();
        ConfigurableApplicationContext second =
                start(database, other, config -> config.getNetworkConfig().setPublicAddress(address));
        List<Instant> ofFirst = dueTimesOf(first);
        List<Instant> ofSecond = dueTimesOf(second);

        int before = ofFirst.size() + ofSecond.size();
        await().until(() -> ofFirst.size() + ofSecond.size() >= before + 7);
        assertThat(List.of(membersOf(first), membersOf(second))).containsOnly(1);
        assertThat(ofSecond).isEmpty();
        first.close();
        await().until(() -> ofSecond.size() >= 2);

        assertThat(ofFirst).doesNotHaveDuplicates().doesNotContainAnyElementsOf(ofSecond);
        assertThat(ofSecond).doesNotHaveDuplicates();
    }

    @Test
    @Tag("slow")
    void environmentsWithOneNameAndTwoDatabasesKeepApartOnOneMachine(@TempDir Path machine) {
        ConfigurableApplicationContext staging = start(newDatabase(machine), machine);
        ConfigurableApplicationContext production = start(newDatabase(machine), machine);

        supervisorOf(staging).entity(Shop.Cart.class, "42").add("tea");
        supervisorOf(production).entity(Shop.Cart.class, "42").add("milk");

        await().until(() ->
                !dueTimesOf(staging).isEmpty() && !dueTimesOf(production).isEmpty());
        // Hazelcast looks for other clusters every two seconds
        await().during(Duration.ofSeconds(5)).until(() -> membersOf(staging) == 1 && membersOf(production) == 1);
        assertThat(supervisorOf(staging).entity(Shop.Cart.class, "42").summary())
                .isEqualTo("tea");
        assertThat(supervisorOf(production).entity(Shop.Cart.class, "42").summary())
                .isEqualTo("milk");
    }
}
