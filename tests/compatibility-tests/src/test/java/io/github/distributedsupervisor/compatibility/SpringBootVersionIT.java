package io.github.distributedsupervisor.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootVersion;

/**
 * The example of docs/workers/children.md runs on two nodes with Spring Boot 4. With an earlier one, the start says
 * what works.
 */
class SpringBootVersionIT {

    private static final String MAIN = "rooms.RoomApplication";
    private static final String PRINTED = " in the room";
    private static final String HEAD = """
            package rooms;
            import io.github.distributedsupervisor.*;
            import java.util.*;
            import org.springframework.boot.*;
            import org.springframework.boot.autoconfigure.*;
            import org.springframework.context.annotation.*;
            """;

    @RegisterExtension
    final Processes processes = new Processes();

    @Test
    void exampleRunsOrTheStartNamesTheVersions(@TempDir Path folder) throws IOException {
        List<String> classPath = compileExample(folder);
        String version = SpringBootVersion.getVersion();

        String first = processes.start(classPath, MAIN, PRINTED);

        if (version.startsWith("3.")) {
            assertThat(first)
                    .contains("APPLICATION FAILED TO START", "works with Spring Boot 4.0", "has Spring Boot " + version)
                    .doesNotContain("NoClassDefFoundError");
        } else {
            assertThat(first).contains("(v" + version + ")", "1" + PRINTED);
            assertThat(processes.start(classPath, MAIN, PRINTED)).contains("2" + PRINTED);
        }
    }

    private static List<String> compileExample(Path folder) throws IOException {
        String page = Files.readString(Path.of("../../docs/workers/children.md"));
        int begin = page.indexOf("@SpringBootApplication\nclass RoomApplication");
        Path source = Files.writeString(
                folder.resolve("RoomApplication.java"), HEAD + page.substring(begin, page.indexOf("```", begin)));
        List<String> classPath = new ArrayList<>(
                Processes.classPathWithout("cache-api.*|jcache.*|caffeine.*|hazelcast-spring.*|spring-cloud.*"));
        String[] arguments = {
            "-proc:none", "-cp", String.join(File.pathSeparator, classPath), "-d", folder.toString(), source.toString()
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
        classPath.add(folder.toString());
        return classPath;
    }
}
