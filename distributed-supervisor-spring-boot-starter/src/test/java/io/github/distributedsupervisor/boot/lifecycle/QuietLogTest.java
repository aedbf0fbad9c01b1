package io.github.distributedsupervisor.boot.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.applications.Applications;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** An operator can alert on each warning, because a start, a stop and a rolling update log none. */
@ExtendWith(OutputCaptureExtension.class)
class QuietLogTest {

    /** The test's database is not fit for production, and the start rightly says so. */
    private static final String ABOUT_H2 = "Before this set-up goes into production";

    @RegisterExtension
    final Applications applications = new Applications();

    @Import({StopAndStartTest.Pod.class, StopAndStartTest.Report.class, StopAndStartTest.Worker.class})
    static class Workers {

        @Bean
        ChildSpec permanent() {
            return ChildSpec.of("worker").name("permanent");
        }
    }

    @Import({Workers.class, StopAndStartTest.Cart.class, StopAndStartTest.Mailer.class})
    static class Shop {}

    @Test
    void withADatabase(CapturedOutput output) {
        update(Shop.class);

        assertThat(warningsIn(output)).isEmpty();
        assertThat(output).contains("has left the list of active nodes").doesNotContain("is a standby: it takes no");
    }

    @Test
    void withoutADatabase(CapturedOutput output) {
        update(Workers.class, "distributed-supervisor.cluster.type=network");

        assertThat(warningsIn(output)).isEmpty();
    }

    @Test
    @Tag("slow")
    void aMemberThatEndsWithoutAShutdownIsStillSuspected(CapturedOutput output) {
        ConfigurableApplicationContext first = start(Workers.class);
        start(Workers.class);

        first.getBean(HazelcastInstance.class).getLifecycleService().terminate();

        await().untilAsserted(
                        () -> assertThat(warningsIn(output)).anyMatch(line -> line.contains("suspected to be dead")));
    }

    /** The oldest member leaves first, and then one that is not the oldest. Hazelcast removes them in different ways. */
    private void update(Class<?> beans, String... properties) {
        ConfigurableApplicationContext first = start(beans, properties);
        ConfigurableApplicationContext second = start(beans, properties);
        stop(first, second);
        ConfigurableApplicationContext third = start(beans, properties);
        stop(third, second);
        second.close();
    }

    private ConfigurableApplicationContext start(Class<?> beans, String... properties) {
        String[] all = Stream.concat(Stream.of(properties), Stream.of("pod=a")).toArray(String[]::new);
        ConfigurableApplicationContext node = applications.start(beans, all);
        use(node);
        return node;
    }

    private static void stop(ConfigurableApplicationContext leaving, ConfigurableApplicationContext staying) {
        leaving.close();
        HazelcastInstance member = staying.getBean(HazelcastInstance.class);
        await().until(() -> member.getCluster().getMembers().size() == 1);
        use(staying);
    }

    private static void use(ConfigurableApplicationContext node) {
        DistributedSupervisor supervisor = node.getBean(DistributedSupervisor.class);
        await().until(() -> supervisor.whereis("permanent").isPresent());
        supervisor.child("permanent", StopAndStartTest.Counter.class).next();
        if (node.getBeanNamesForType(StopAndStartTest.Cart.class).length > 0) {
            supervisor.entity("cart", "1", StopAndStartTest.Counter.class).next();
            node.publishEvent(new StopAndStartTest.Ordered("1"));
        }
    }

    private static List<String> warningsIn(CapturedOutput output) {
        return output.getAll()
                .lines()
                .filter(line -> line.contains(" WARN ") || line.contains(" ERROR "))
                .filter(line -> !line.contains(ABOUT_H2))
                .toList();
    }
}
