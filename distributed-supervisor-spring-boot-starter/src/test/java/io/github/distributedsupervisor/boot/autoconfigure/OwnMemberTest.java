package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;

class OwnMemberTest {

    @Test
    void starterCreatesTheMemberAsSpringBootWould() {
        AtomicReference<HazelcastInstance> member = new AtomicReference<>();
        HazelcastConfigCustomizer alone = config -> {
            config.setInstanceName("named-by-customizer");
            config.getNetworkConfig().getJoin().getTcpIpConfig().setMembers(List.of());
        };

        SupervisorRunner.create()
                .withBean(HazelcastConfigCustomizer.class, () -> alone)
                .run(context -> {
                    member.set(context.getBean("hazelcastInstance", HazelcastInstance.class));

                    assertThat(context.getBeanFactory().getDependenciesForBean("hazelcastInstance"))
                            .contains("supervisorOwnMember");
                    assertThat(context).hasSingleBean(Config.class).hasSingleBean(HazelcastInstance.class);
                    assertThat(context).hasBean("loggingHazelcastConfigCustomizer");
                    assertThat(member.get().getName()).isEqualTo("named-by-customizer");
                });

        assertThat(member.get().getLifecycleService().isRunning()).isFalse();
    }
}
