package io.github.distributedsupervisor.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The scripts choose the long tests by name, and Maven ignores a name that it does not find. */
class FullSuiteTest {

    private static final Path ROOT = Path.of("..");

    @Test
    void scriptsNameEachLongTestThatNoPatternSelects() throws IOException {
        List<String> faults = longTests("tests/multi-jvm-tests");
        List<String> starter = longTests("distributed-supervisor-spring-boot-starter");
        List<String> libraries = longTests("tests/compatibility-tests");
        String name = "\\b([A-Z]\\w+IT)\\b";
        List<String> named =
                Stream.concat(find(name, ".ci/full"), find(name, ".ci/run")).toList();

        assertThat(faults)
                .filteredOn(test -> test.startsWith("Database"))
                .isNotEmpty()
                .isSubsetOf(named);
        assertThat(starter)
                .filteredOn(test -> !test.startsWith("MariaDb"))
                .isNotEmpty()
                .isSubsetOf(named);
        assertThat(named).allMatch(test -> faults.contains(test) || starter.contains(test) || libraries.contains(test));
    }

    @Test
    void eachPartIsListedAndDescribed() throws IOException {
        List<String> parts = find("(?m)^  ([a-z-]+)\\)$", ".ci/full").toList();

        assertThat(find("(?m)^(?:protocol|all)=\\((?:\"\\S+\" )?([^)]+)", ".ci/full")
                        .flatMap(Pattern.compile("\\s+")::splitAsStream))
                .isNotEmpty()
                .containsExactlyElementsOf(parts);
        assertThat(find("(?m)^\\| `([a-z-]+)` \\|", "CONTRIBUTING.md")).containsSequence(parts);
    }

    private static Stream<String> find(String pattern, String file) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(ROOT.resolve(file)))
                .results()
                .map(match -> match.group(1));
    }

    private static List<String> longTests(String module) throws IOException {
        try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/test/java"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.endsWith("IT.java"))
                    .map(file -> file.replace(".java", ""))
                    .toList();
        }
    }
}
