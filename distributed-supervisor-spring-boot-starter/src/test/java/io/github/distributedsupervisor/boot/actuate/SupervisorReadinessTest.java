package io.github.distributedsupervisor.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.operations.NodeRole;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

class SupervisorReadinessTest {

    private static NodeRole roleBeside(String... active) {
        return new NodeRole(NodeRole.Kind.STANDBY, Instant.EPOCH, "", 1, "me:1", List.of(active), null, null);
    }

    @ParameterizedTest
    @CsvSource({
        "MANAGEMENT_ENDPOINT_HEALTH_GROUP_READINESS_INCLUDE, OUT_OF_SERVICE",
        "MANAGEMENT_ENDPOINT_HEALTH_GROUP_OWN_INCLUDE_0, OUT_OF_SERVICE",
        "MANAGEMENT_ENDPOINT_HEALTH_GROUP_READINESS_EXCLUDE, STANDBY"
    })
    void takesANodeOutOnlyIfAGroupAsksForIt(String variable, String status) {
        DistributedSupervisor supervisor = mock(DistributedSupervisor.class, RETURNS_DEEP_STUBS);
        when(supervisor.operations().role()).thenReturn(Optional.of(roleBeside("other:1")));
        MockEnvironment environment = new MockEnvironment();
        environment
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource(
                        "systemEnvironment", Map.of(variable, "supervisorReadiness")));

        assertThat(new SupervisorReadiness(new Supervisors(List.of(supervisor)), () -> List.of("other:1"), environment)
                        .health()
                        .getStatus())
                .hasToString(status);
    }

    @Test
    void nodeThatOneSupervisorListsStaysInService() {
        assertThat(SupervisorReadiness.missed(List.of(roleBeside("other:1"), roleBeside("me:1")), List.of("other:1")))
                .isEmpty();
    }

    @Test
    void twoStandbysDoNotTakeEachOtherOut() {
        assertThat(SupervisorReadiness.missed(List.of(roleBeside("old:1")), List.of("standby:1")))
                .isEmpty();
    }
}
