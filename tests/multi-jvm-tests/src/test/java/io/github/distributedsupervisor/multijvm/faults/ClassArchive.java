package io.github.distributedsupervisor.multijvm.faults;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Most of a node's start goes into loading classes, which is much cheaper from an archive. The first node of the first
 * cluster lists its classes, and the next cluster archives them for all later ones, also for those of other jobs.
 */
final class ClassArchive {

    private static final Path FOLDER = Path.of("target", "class-archives").toAbsolutePath();

    private final Path list;
    private final Path archive;
    private final boolean isUsable;
    private @Nullable Path growingList;

    /** Takes several seconds if the jars are newer than the archive. */
    ClassArchive(Class<?> main) throws IOException {
        this.list = Files.createDirectories(FOLDER).resolve(main.getSimpleName() + ".txt");
        this.archive = FOLDER.resolve(main.getSimpleName() + ".jsa");
        this.isUsable = Files.exists(list);
        List<String> jars = Stream.of(ClassPaths.ofTheBuild().split(File.pathSeparator))
                .takeWhile(each -> new File(each).isFile())
                .toList();
        long written = archive.toFile().lastModified();
        if (isUsable && jars.stream().anyMatch(jar -> new File(jar).lastModified() >= written)) {
            write(jars);
        }
    }

    private void write(List<String> jars) throws IOException {
        Path draft = Files.createTempFile(FOLDER, "draft", ".jsa");
        Path log = FOLDER.resolve("dump-" + ProcessHandle.current().pid() + ".log");
        Process dump = new ProcessBuilder(
                        NodeProcess.JAVA,
                        "-Xshare:dump",
                        "-XX:+UseSerialGC",
                        "-Xmx512m",
                        "-XX:SharedClassListFile=" + list,
                        "-XX:SharedArchiveFile=" + draft,
                        "-cp",
                        String.join(File.pathSeparator, jars))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (dump.onExit().join().exitValue() != 0) {
            throw new IllegalStateException("the classes were not archived; see " + log);
        }
        Files.move(draft, archive, StandardCopyOption.ATOMIC_MOVE);
    }

    /** For the virtual machine of the next node, which must have the class path of the build. */
    List<String> options() throws IOException {
        if (isUsable) {
            return List.of("-XX:SharedArchiveFile=" + archive);
        }
        if (growingList != null) {
            return List.of();
        }
        growingList = Files.createTempFile(FOLDER, "draft", ".txt");
        return List.of("-XX:DumpLoadedClassList=" + growingList);
    }

    /** Call this when the nodes have ended. */
    void publishList() throws IOException {
        if (growingList != null) {
            Files.move(growingList, list, StandardCopyOption.ATOMIC_MOVE);
            growingList = null;
        }
    }
}
