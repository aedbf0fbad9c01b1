package io.github.distributedsupervisor.boot.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.test.annotation.DirtiesContext;

@DirtiesContext
@AutoConfigureTestSupervisor
@SpringBootTest(
        classes = Stage.class,
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {
            Tenants.ON,
            "spring.datasource.url=jdbc:h2:mem:pairs",
            "distributed-supervisor.answers=io.github.distributedsupervisor.boot.programs.Attempt$ListedException"
        })
class PairsWithoutClusterTest {

    @Test
    void nothingOfOneTenantIsSeenChangedOrDelayedByTheOther(ApplicationContext context) {
        new LocalRunner(context).assertProgramsHold(20);
    }

    @Test
    void aCallThatWaitsBehindATerminationStartsTheEntityForItsTenant(ApplicationContext context) {
        Step step = Step.of(1, Step.Work.TWO_ONCE_CALLS, Step.Effect.TERMINATION);
        List<Pair.Move> moves = Tenants.BOTH.stream()
                .map(tenant -> new Pair.Move(tenant, step, Pair.Caller.SAME_THREAD))
                .toList();

        assertThat(Check.ofPair(new Pair(Program.Kind.TRANSACTIONAL_ENTITY, moves), new LocalRunner(context)))
                .isEmpty();
    }
}
