package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The class paths with which nodes are launched. */
final class ClassPaths {

    /** The jars of 0.7.0, which {@code .ci/release} builds. */
    private static final Path LAST_RELEASE = Path.of("../../.releases/04773529");

    /** What the accounts example brings along. Spring Boot would set it up in all other nodes too. */
    private static final String JPA =
            "(spring-boot-(data|hibernate|jpa)|spring-(aspects|data|orm)|aspectjweaver|hibernate|jakarta.persistence)-.*";

    private static final String JDBC = "(spring-boot-(jdbc|sql|transaction)|spring-(jdbc|tx)|HikariCP|h2)-.*";

    /** Only the application with tenants and users gets these, because they change what each message carries. */
    private static final String CONTEXTS = "(context-propagation|spring-security)-.*";

    private ClassPaths() {}

    static String ofTheBuild() {
        return join(entries());
    }

    /** Spring Boot finds no database and creates no data source. */
    static String withoutJdbc() {
        return join(entries().filter(each -> !isOneOf(JDBC, each)));
    }

    static String withJpa() {
        return join(allEntries().filter(each -> !isOneOf(CONTEXTS, each)));
    }

    /** Adds the libraries for tenants and users to one of the other class paths. */
    static String withContexts(String classPath) {
        return join(Stream.concat(allEntries().filter(each -> isOneOf(CONTEXTS, each)), Stream.of(classPath)));
    }

    static String withHazelcast(Path jar) {
        return withHazelcast(jar, ofTheBuild());
    }

    /** Replaces the Hazelcast of one of the other class paths. */
    static String withHazelcast(Path jar, String classPath) {
        return join(Stream.of(classPath.split(File.pathSeparator))
                .map(each -> each.matches(".*/hazelcast-[0-9.]+\\.jar") ? jar.toString() : each));
    }

    /** The core and the starter of the last release, and the libraries of that core. */
    static String withLastRelease() {
        assertThat(LAST_RELEASE).as("the jars that .ci/release builds").isDirectory();
        return join(Stream.concat(
                Stream.of(Objects.requireNonNull(LAST_RELEASE.toFile().listFiles()))
                        .map(File::getAbsolutePath)
                        .sorted(),
                entries().filter(each -> !each.matches(".*distributed-supervisor-(core|spring-boot-starter).*"))));
    }

    private static Stream<String> entries() {
        return allEntries().filter(each -> !isOneOf(JPA, each) && !isOneOf(CONTEXTS, each));
    }

    private static boolean isOneOf(String jars, String entry) {
        return new File(entry).getName().matches(jars);
    }

    /** Directories come last, because the JVM archives no classes that follow a directory. */
    private static Stream<String> allEntries() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .sorted(Comparator.comparing(each -> new File(each).isDirectory()));
    }

    private static String join(Stream<String> entries) {
        return entries.collect(Collectors.joining(File.pathSeparator));
    }
}
