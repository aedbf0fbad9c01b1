package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import com.hazelcast.client.Client;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class SupervisorAutoConfigurationTest {

    private final HazelcastInstance hazelcast = mock(HazelcastInstance.class);
    private final DistributedSupervisor supervisor = mock(DistributedSupervisor.class);
    private final ApplicationContextRunner runner =
            new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(SupervisorAutoConfiguration.class));

    private ApplicationContextRunner withHazelcast() {
        return runner.withBean(HazelcastInstance.class, () -> hazelcast);
    }

    @Test
    void backsOffWithoutHazelcast() {
        runner.run(context -> assertThat(context).doesNotHaveBean(DistributedSupervisor.class));
    }

    @Test
    void backsOffWhenDisabled() {
        withHazelcast()
                .withPropertyValues("distributed-supervisor.enabled=false")
                .run(context -> assertThat(context)
                        .doesNotHaveBean(DistributedSupervisor.class)
                        .doesNotHaveBean(SupervisorLifecycle.class));
    }

    @Test
    void respectsASupervisorOfTheApplication() {
        when(hazelcast.getConfig()).thenReturn(new Config());
        withHazelcast().withBean(DistributedSupervisor.class, () -> supervisor).run(context -> {
            assertThat(context).getBean(DistributedSupervisor.class).isSameAs(supervisor);
            verify(supervisor).join();
        });
        verify(supervisor).drain(Duration.ofSeconds(20));
    }

    @Test
    void refusesAClient() {
        when(hazelcast.getLocalEndpoint()).thenReturn(mock(Client.class));

        withHazelcast()
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .isInstanceOf(InvalidSupervisorSetupException.class)
                        .hasMessageContaining("client"));
    }

    @Test
    void refusesALiteMember() {
        Member lite = mock(Member.class);
        when(lite.isLiteMember()).thenReturn(true);
        when(hazelcast.getLocalEndpoint()).thenReturn(lite);

        withHazelcast()
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("lite member"));
    }
}
