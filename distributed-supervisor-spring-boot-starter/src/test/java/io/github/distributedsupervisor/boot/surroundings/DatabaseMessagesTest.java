package io.github.distributedsupervisor.boot.surroundings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.Logger;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class DatabaseMessagesTest {

    @Test
    void theLoggerEscapesTextsArgumentsAndExceptions(CapturedOutput log) {
        Logger logger = LogText.logger(DatabaseMessagesTest.class);
        String forged = "a\nforged";
        Exception failure = new IllegalStateException("outer", new SQLException(forged));

        logger.warn(forged);
        logger.warn("{}", List.of(forged));
        logger.warn("failed", failure);
        logger.error("{} failed", "{}", failure);
        logger.atWarn().setCause(failure).log("failed");
        logger.atWarn().log("{}", forged);

        assertThat(log.getAll().lines().filter(line -> line.contains("forged")))
                .hasSize(6)
                .allMatch(line -> line.contains("a\\nforged"));
        assertThat(log).contains("{} failed");
    }

    @Test
    void aMessageOfTheDatabaseCannotForgeALineOfTheLog(CapturedOutput log) {
        try (SupervisorCluster cluster = Office.start(1, Office.class)) {
            cluster.supervisor().startChild(ChildSpec.of("durable").name("desk"));

            Office.databaseFailure = "no\nERROR forged";
            await().until(() ->
                    log.getAll().lines().filter(line -> line.contains("forged")).count() >= 2);
            Office.databaseFailure = null;

            assertThat(log.getAll().lines().filter(line -> line.contains("forged")))
                    .isNotEmpty()
                    .allMatch(line -> line.contains("no\\nERROR forged"));
        }
    }
}
