package io.github.distributedsupervisor.test.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pages show what is compiled and run. */
class TestingPageTest {

    private static final String KIT = "src/test/java/io/github/distributedsupervisor/test/example/";
    private static final String STARTER = "../distributed-supervisor-spring-boot-starter/src/test/java/io/github/"
            + "distributedsupervisor/boot/testkit/";

    @ParameterizedTest
    @CsvSource({
        KIT + "RoomChildTest.java, child, workers",
        KIT + "RoomFailoverTest.java, plain, workers",
        KIT + "RoomFailoverTest.java, partition, workers",
        KIT + "../transactions/ProbedTransactionsTest.java, commits, workers",
        "../examples/accounts/src/test/java/com/example/accounts/AccountChildTest.java, slice, guide",
        STARTER + "../guide/SeatChildTest.java, reminder, guide",
        STARTER + "RoomApplicationTest.java, spring, workers"
    })
    void showsCodeThatIsRun(String file, String mark, String folder) throws IOException {
        String source = Files.readString(Path.of(file));
        String begin = "// testing:" + mark + "\n";
        int from = source.indexOf(begin) + begin.length();
        int to = source.lastIndexOf('\n', source.indexOf("// testing:end", from)) + 1;

        assertThat(Files.readString(Path.of("../docs", folder, "testing.md")))
                .contains(
                        "```java\n" + source.substring(from, to).stripTrailing().stripIndent() + "\n```");
    }
}
