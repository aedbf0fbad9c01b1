package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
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
            "distributed-supervisor.answers=io.github.distributedsupervisor.boot.programs.Attempt$ListedException"
        })
class ProgramsWithoutClusterTest {

    @Test
    void programsGiveTheResultsOfANode(ApplicationContext context) {
        new LocalRunner(context).assertProgramsHold(450);
    }
}
