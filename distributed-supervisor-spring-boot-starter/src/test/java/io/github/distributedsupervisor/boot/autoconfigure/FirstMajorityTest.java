package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.boot.once.WithOncePerCluster;
import io.github.distributedsupervisor.exception.UnfitHazelcastException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Scope;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Without a database, a process that reaches too few of its members starts, but runs nothing. */
@ExtendWith(OutputCaptureExtension.class)
class FirstMajorityTest {

    private static final String PREFIX = "distributed-supervisor.";

    @SupervisedChild("porter")
    @Scope("prototype")
    static class Porter implements Child {}

    @EnableScheduling
    static class Jobs {
        final AtomicInteger runs = new AtomicInteger();

        @OncePerCluster
        @Scheduled(fixedDelay = 100)
        void tick() {
            runs.incrementAndGet();
        }
    }

    private static ApplicationContextRunner oneOfThree() {
        int port = 23_000 + 10 * ThreadLocalRandom.current().nextInt(900);
        return SupervisorRunner.create(WithOncePerCluster.AUTO_CONFIGURATION)
                .withUserConfiguration(Porter.class, Jobs.class)
                .withPropertyValues(
                        PREFIX + "cluster.port=" + port,
                        PREFIX
                                + "cluster.members=127.0.0.1:%d,127.0.0.1:%d,127.0.0.1:%d"
                                        .formatted(port, port + 1, port + 2),
                        PREFIX + "start-timeout=1s",
                        PREFIX + "children[0].type=porter",
                        PREFIX + "children[0].name=gate");
    }

    @Test
    void loneProcessWaitsUntilAnOperatorLetsItGoOn(CapturedOutput output) {
        oneOfThree().run(context -> {
            DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
            AtomicInteger runs = context.getBean(Jobs.class).runs;
            String reason = "a new cluster needs a majority of the 3 members in cluster.members";

            assertThat(output).contains("this node runs no children yet: " + reason);
            assertThatThrownBy(() -> supervisor.call("gate", "open", Duration.ofSeconds(3)))
                    .hasMessageContaining(reason);
            assertThat(supervisor.localChildren()).isEmpty();
            assertThat(runs).hasValue(0);
            assertThat(output).doesNotContain("did not start");

            assertThat(supervisor.operations().acceptLostNodes()).isEqualTo(2);

            await().until(() -> runs.get() > 0 && supervisor.localChildren().containsKey("gate"));
        });
    }

    @Test
    void twoOfThreeFormTheClusterAndLockTheirFiles(@TempDir Path locks) {
        ApplicationContextRunner runner = oneOfThree().withPropertyValues(PREFIX + "cluster.lock-directory=" + locks);

        runner.run(first -> runner.run(second -> {
            await().until(() -> first.getBean(Jobs.class).runs.get()
                            + second.getBean(Jobs.class).runs.get()
                    > 0);
            await().untilAsserted(() -> assertThat(locks.toFile().list()).hasSize(2));
        }));

        assertThat(locks).isEmptyDirectory();
    }

    @Test
    void searchInKubernetesNeedsANumberOfNodes() {
        SupervisorRunner.create()
                .withPropertyValues(
                        PREFIX + "cluster.kubernetes.service-dns=127.0.0.1", PREFIX + "cluster.interface=127.0.0.1")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .isInstanceOf(UnfitHazelcastException.class)
                        .hasMessageContaining("Set distributed-supervisor.min-nodes"));
    }
}
