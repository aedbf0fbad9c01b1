package io.github.distributedsupervisor.test.internal.database;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives each node a disk that outlives its processes. A killed node keeps its locks, because this JVM lives on. So its
 * next process gets a new folder with files of the same names, which nobody has locked.
 */
final class LockFolders implements AutoCloseable {

    private final Map<Integer, Path> latest = new HashMap<>();
    private @Nullable Path root;
    private int processes;

    /** The folder is made when it is first asked for. */
    synchronized Supplier<Path> ofNextProcess(int node) {
        String name = "process-" + processes++;
        return () -> folder(node, name);
    }

    private synchronized Path folder(int node, String name) {
        try {
            if (root == null) {
                root = Files.createTempDirectory("supervisor-cluster");
            }
            Path folder = Files.createDirectories(root.resolve(name));
            Path earlier = latest.put(node, folder);
            if (earlier != null && !earlier.equals(folder)) {
                copyNames(earlier, folder);
            }
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void copyNames(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = to.resolve(from.relativize(file));
                Files.createDirectories(copy.resolveSibling(""));
                Files.createFile(copy);
            }
        }
    }

    @Override
    public synchronized void close() {
        if (root == null) {
            return;
        }
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
            root = null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
