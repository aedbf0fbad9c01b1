package io.github.distributedsupervisor.internal.cluster.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Looking at a lock file does not change what others see of it. */
class LockProbesTest {

    private static final String NODE = "0123456789abcdef@here";

    @TempDir
    Path folder;

    /** Stands for another node in the middle of its look. */
    public static void main(String[] arguments) throws IOException {
        try (FileChannel channel = FileChannel.open(Path.of(arguments[0]), StandardOpenOption.READ)) {
            System.out.println(channel.lock(0, Long.MAX_VALUE, true).isValid());
            System.out.println(System.in.read());
        }
    }

    @Test
    void freeFileDoesNotLookHeldWhileAnotherProcessLooksAtIt() throws Exception {
        Path file = Files.writeString(folder.resolve("0123456789abcdef.lock"), "note");
        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        LockProbesTest.class.getName(),
                        file.toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            assertThat(other.inputReader().readLine()).isEqualTo("true");

            assertThat(new LockFiles(folder).noteIfDead(NODE)).isEqualTo("note");
        } finally {
            other.destroyForcibly().waitFor();
        }
    }

    /** The owner would lose its lock when that channel is collected with its class loader. */
    @Test
    void anotherClassLoaderDoesNotOpenALockedFile() throws Exception {
        LockFiles own = new LockFiles(folder);
        own.lock(NODE);
        URL[] classes = {LockFiles.class.getProtectionDomain().getCodeSource().getLocation()};
        try (URLClassLoader loader = new URLClassLoader(classes, getClass().getClassLoader()) {
            @Override
            public Class<?> loadClass(String name) throws ClassNotFoundException {
                return name.equals(LockFiles.class.getName()) ? findClass(name) : super.loadClass(name);
            }
        }) {
            Class<?> copy = loader.loadClass(LockFiles.class.getName());
            Successors files = (Successors) copy.getConstructor(Path.class).newInstance(folder);

            assertThat(files.isDead(NODE)).isFalse();

            var open = copy.getDeclaredField("LOCKED");
            open.setAccessible(true);
            assertThat((Map<?, ?>) open.get(null)).isEmpty();
            own.end(true);
            assertThat(files.isDead(NODE)).isTrue();
        } finally {
            own.remove();
        }
    }
}
