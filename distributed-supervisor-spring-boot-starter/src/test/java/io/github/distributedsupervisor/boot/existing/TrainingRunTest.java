package io.github.distributedsupervisor.boot.existing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplicationAotProcessor;

/** Writes a class data archive as the build of an image does, with a database that cannot be opened. */
@Tag("slow")
class TrainingRunTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void needsNeitherTheDatabaseNorTheNetworkOfProduction(boolean springAot) throws Exception {
        String classPath = System.getProperty("java.class.path");
        if (springAot) {
            classPath += File.pathSeparator + compileAheadOfTime(classPath);
        }
        Path archive = directory.resolve("shop.jsa");

        String output = java(
                "-XX:ArchiveClassesAtExit=" + archive,
                "-Dspring.context.exit=onRefresh",
                "-Dspring.aot.enabled=" + springAot,
                "-cp",
                asJars(classPath),
                Shop.class.getName());

        assertThat(output).doesNotContain("HikariPool-1");
        assertThat(Files.readString(archive, StandardCharsets.ISO_8859_1).contains("SupervisorAssembly"))
                .isTrue();
    }

    private String compileAheadOfTime(String classPath) throws Exception {
        Path sources = directory.resolve("sources");
        String classes = directory.resolve("classes").toString();
        java(
                "-cp",
                classPath,
                SpringApplicationAotProcessor.class.getName(),
                Shop.class.getName(),
                sources.toString(),
                classes,
                classes,
                "example",
                "shop");
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-nowarn", "-d", classes, "-cp", classPath + File.pathSeparator + classes));
        try (Stream<Path> files = Files.walk(sources)) {
            files.filter(Files::isRegularFile).forEach(file -> arguments.add(file.toString()));
        }
        tool("javac", arguments.toArray(String[]::new));
        return classes;
    }

    /** The JVM archives no classes from folders. */
    private String asJars(String classPath) {
        List<String> jars = new ArrayList<>();
        for (String entry : classPath.split(File.pathSeparator, 0)) {
            boolean folder = Files.isDirectory(Path.of(entry));
            String jar = folder ? directory.resolve(jars.size() + ".jar").toString() : entry;
            if (folder) {
                tool("jar", "cf0", jar, "-C", entry, ".");
            }
            jars.add(jar);
        }
        return String.join(File.pathSeparator, jars);
    }

    private static void tool(String name, String... arguments) {
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    private String java(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dspring.main.web-application-type=none",
                "-Dspring.sql.init.mode=never",
                "-Dlogging.level.com.zaxxer=info",
                "-Dspring.datasource.url=jdbc:h2:" + directory.resolve("missing") + ";IFEXISTS=TRUE",
                "-Ddistributed-supervisor.cluster.name=shop",
                "-Ddistributed-supervisor.cluster.interface=192.0.2.*"));
        command.addAll(List.of(arguments));
        Path log = directory.resolve("output.log");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
            String output = Files.readString(log);
            assertThat(process.exitValue()).as(output).isZero();
            return output;
        } finally {
            process.destroyForcibly();
        }
    }
}
