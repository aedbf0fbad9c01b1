package io.github.distributedsupervisor.multijvm.faults;

import java.io.File;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The class paths with which nodes are launched. */
final class ClassPaths {

    /** The jars that {@code .ci/release} builds. */
    static final Path RELEASE = Path.of("../../.releases", System.getProperty("faults.release", "f4f6c828"));

    static final Path BEFORE_ROWS = Path.of("../../.releases/2260b4f0");
    static final Path BEFORE_TRANSACTIONS = Path.of("../../.releases/bf1dc271");
    static final Path BEFORE_LISTENERS = Path.of("../../.releases/129bf865");
    static final Path LAST_RELEASE = Path.of("../../.releases/ee0d7997");

    /** What the accounts example brings along. Spring Boot would set it up in all other nodes too. */
    private static final String JPA =
            "(spring-boot-(data|hibernate|jpa)|spring-(aspects|data|orm)|aspectjweaver|hibernate|jakarta.persistence)-.*";

    private ClassPaths() {}

    static String ofTheBuild() {
        return join(entries());
    }

    static String withJpa() {
        return join(allEntries());
    }

    static String withHazelcast(Path jar) {
        return join(entries().map(each -> each.matches(".*/hazelcast-[0-9.]+\\.jar") ? jar.toString() : each));
    }

    /** The core and the starter of a release, and the libraries of that core. */
    static String withRelease(Path jars) {
        return join(Stream.concat(
                Stream.of(jars.toAbsolutePath() + File.separator + "*"),
                entries().filter(each -> !each.matches(".*distributed-supervisor-(core|spring-boot-starter).*"))));
    }

    private static Stream<String> entries() {
        return allEntries().filter(each -> !new File(each).getName().matches(JPA));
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
