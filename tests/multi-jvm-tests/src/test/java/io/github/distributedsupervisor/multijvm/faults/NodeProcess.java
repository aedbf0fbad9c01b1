package io.github.distributedsupervisor.multijvm.faults;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A node in its own Java virtual machine. It takes commands on its standard input and answers each with a line of {@code
 * name=number} words.
 */
public final class NodeProcess {

    static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    /** Five applications that start at once share the processors of one machine. */
    private static final Duration START = Duration.ofMinutes(3);

    private static final String END = "end";
    private static final Set<Process> LIVE = ConcurrentHashMap.newKeySet();

    /** Sends the signals. A shell that already runs does that within a millisecond; a new process takes longer. */
    private static final Process SIGNALS = startShell();

    private static final BufferedReader SIGNAL_ANSWERS = SIGNALS.inputReader();

    static {
        LIVE.add(SIGNALS);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> LIVE.forEach(Process::destroyForcibly)));
    }

    private final String name;
    private final Process process;
    private final BufferedWriter commands;
    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
    private Map<String, Long> calls = Map.of();

    private static Process startShell() {
        try {
            return new ProcessBuilder("sh").redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private NodeProcess(String name, Process process) {
        this.name = name;
        this.process = process;
        this.commands = process.outputWriter();
    }

    /** Starts a process. Its standard error goes to the file {@code <name>.log}. */
    public static NodeProcess launch(String name, List<String> command, Path directory) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.redirectError(ProcessBuilder.Redirect.appendTo(
                directory.resolve(name + ".log").toFile()));
        Process process = builder.start();
        LIVE.add(process);
        process.onExit().thenAccept(LIVE::remove);
        NodeProcess node = new NodeProcess(name, process);
        Thread reader = new Thread(node::readAnswers, "answers of " + name);
        reader.setDaemon(true);
        reader.start();
        return node;
    }

    /**
     * Starts an application of Spring Boot with no setting of the library.
     *
     * @param prefix runs the command that follows it
     * @param more more arguments. The first one is always the path of a log, without its suffix
     */
    static NodeProcess launchApplication(
            Class<?> application, String classPath, int index, List<String> prefix, Path directory, String... more)
            throws IOException {
        String name = "node-" + index;
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of(
                JAVA,
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                application.getName(),
                directory.resolve(name).toString()));
        command.addAll(List.of(more));
        command.addAll(List.of(
                "--spring.main.web-application-type=none", "--spring.application.name=" + application.getSimpleName()));
        return launch(name, command, directory);
    }

    private void readAnswers() {
        try (BufferedReader reader = process.inputReader()) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                if (line.startsWith(Answers.MARK)) {
                    answers.add(line.substring(Answers.MARK.length()).strip());
                }
            }
        } catch (IOException e) {
            // the process was killed
        }
        answers.add(END);
    }

    /** Waits until the node accepts commands. */
    public void awaitReady() throws InterruptedException {
        answer("ready", START);
    }

    /** Sends a command and waits for its answer. */
    public Map<String, Long> ask(String command) throws InterruptedException {
        try {
            commands.write(command);
            commands.newLine();
            commands.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(this + " does not take the command " + command, e);
        }
        return answer(command, PATIENCE);
    }

    private Map<String, Long> answer(String command, Duration patience) throws InterruptedException {
        String answer = answers.poll(patience.toSeconds(), TimeUnit.SECONDS);
        if (answer == null || answer.equals(END) || answer.startsWith("error")) {
            throw new IllegalStateException(this + " answered '" + command + "' with " + answer + "; see its log");
        }
        Map<String, Long> values = new HashMap<>();
        for (String word : answer.split(" ")) {
            int equals = word.indexOf('=');
            if (equals > 0) {
                values.put(word.substring(0, equals), Long.valueOf(word.substring(equals + 1)));
            }
        }
        if (values.containsKey("ok")) {
            calls = values;
        }
        return values;
    }

    /** What this node last reported about its calls, such as the number of calls that succeeded. */
    public Map<String, Long> calls() {
        return calls;
    }

    /** Sends SIGKILL, which also ends a paused process. */
    public void kill() {
        if (process.isAlive()) { // onExit() would wait for another process that has got its pid
            process.destroyForcibly().onExit().join();
        }
    }

    /** Sends SIGTERM. Uses the handle, because {@link Process#destroy} would also close the streams. */
    public void terminate() {
        process.toHandle().destroy();
    }

    /** Sends SIGSTOP and waits until all threads have stopped. */
    public void pause() throws IOException {
        signal("STOP");
        Path threads = Path.of("/proc", Long.toString(process.pid()), "task");
        if (Files.isDirectory(threads)) {
            try (DirectoryStream<Path> each = Files.newDirectoryStream(threads)) {
                for (Path thread : each) {
                    while (runs(thread)) {
                        Thread.onSpinWait();
                    }
                }
            }
        }
    }

    private static boolean runs(Path thread) {
        try {
            return !Files.readString(thread.resolve("status")).contains("State:\tT");
        } catch (IOException e) {
            return false; // it has ended
        }
    }

    /** Sends SIGCONT. */
    public void resume() throws IOException {
        signal("CONT");
    }

    private void signal(String signal) throws IOException {
        synchronized (SIGNALS) {
            SIGNALS.getOutputStream()
                    .write(("kill -" + signal + " " + process.pid() + "; echo $?\n")
                            .getBytes(StandardCharsets.US_ASCII));
            SIGNALS.getOutputStream().flush();
            if (!"0".equals(SIGNAL_ANSWERS.readLine())) {
                throw new IllegalStateException("no SIG" + signal + " for " + this);
            }
        }
    }

    /** The name and the id of the process, as in the name of its witness file. */
    public String id() {
        return name + "-" + process.pid();
    }

    ProcessHandle handle() {
        return process.toHandle();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Waits until the process has ended after {@link #terminate}. */
    public void awaitExit() throws InterruptedException {
        answer("SIGTERM", PATIENCE);
        if (!process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
            throw new IllegalStateException(this + " has not left");
        }
    }

    @Override
    public String toString() {
        return name + " (process " + process.pid() + ")";
    }
}
