package io.github.distributedsupervisor.tutorial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * README's cart, and its set-up with the application of docs/workers/children.md: word for word, small, and run on two
 * nodes.
 */
@ExtendWith(OutputCaptureExtension.class)
class ReadmeTest {

    private static final Path README = Path.of("../README.md");
    private static final Path APPLICATION =
            Path.of("src/test/java/io/github/distributedsupervisor/tutorial/RoomApplication.java");

    private final String cluster = "tutorial-" + UUID.randomUUID();

    @TempDir
    private Path folder;

    private ConfigurableApplicationContext node() {
        return new SpringApplicationBuilder(RoomApplication.class)
                .web(WebApplicationType.NONE)
                .properties("spring.config.name=tutorial", "spring.application.name=" + cluster)
                .run("--spring.datasource.url=jdbc:h2:file:" + folder.resolve("children"));
    }

    @Test
    void showsCompiledApplication() throws IOException {
        assertThat(Files.readString(Path.of("../docs/workers/children.md")))
                .contains("```java\n" + application() + "```\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"../README.md", "../docs/guide/entities.md"})
    void beginsWithLinesThatTheTutorialRuns(Path page) throws IOException {
        String readme = Files.readString(page);
        int begin = readme.indexOf("```java\n") + "```java\n".length();

        assertThat(Files.readAllLines(Path.of("../docs/guide/tutorial.md")))
                .containsSubsequence(readme.substring(begin, readme.indexOf("    ...", begin))
                        .lines()
                        .toList());
    }

    @Test
    void showsLinesOfTheCompiledWorker() throws IOException {
        String readme = Files.readString(README);
        int begin = readme.indexOf("@SupervisedChild(");

        assertThat(Files.readAllLines(Path.of("../docs/workers/children.md")))
                .containsSubsequence(readme.substring(begin, readme.indexOf("    ...", begin))
                        .lines()
                        .toList());
    }

    @Test
    void wholeExampleNeedsAtMostFortyLines() throws IOException {
        String readme = Files.readString(README);
        int dependency = lines(readme, "```xml\n");
        assertThat(application().lines().filter(line -> !line.isBlank()).count() + dependency)
                .isLessThanOrEqualTo(40);
    }

    @Test
    void runsOnTwoNodes(CapturedOutput output) {
        try (ConfigurableApplicationContext one = node()) {
            assertThat(output).contains("1 in the room");
            try (ConfigurableApplicationContext other = node()) {
                assertThat(output).contains("2 in the room");
                DistributedSupervisor supervisor = other.getBean(DistributedSupervisor.class);
                assertThat(supervisor.nodes()).hasSize(2);
            }
            DistributedSupervisor remaining = one.getBean(DistributedSupervisor.class);
            await().until(() -> remaining.nodes().size() == 1);
            RoomApplication.Room room = remaining.entity("room", "lobby", RoomApplication.Room.class);
            assertThat(room.join("bob")).isEqualTo(3);
            assertThatIllegalArgumentException().isThrownBy(() -> room.join("")).withMessage("a user needs a name");
            assertThat(room.join("ann")).isEqualTo(4);
        }
    }

    private static int lines(String readme, String fence) {
        int begin = readme.indexOf(fence) + fence.length();
        return (int)
                readme.substring(begin, readme.indexOf("```", begin)).lines().count();
    }

    private static String application() throws IOException {
        String source = Files.readString(APPLICATION);
        int begin = source.indexOf("// readme\n") + "// readme\n".length();
        return source.substring(begin, source.indexOf("// end", begin));
    }
}
