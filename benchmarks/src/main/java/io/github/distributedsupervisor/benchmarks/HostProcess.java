package io.github.distributedsupervisor.benchmarks;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Another process of a benchmark, which runs the same program. It ends with the process that has started it. */
final class HostProcess {

    private static final String HOST = "host";
    private static final String RUNNING = "running ";
    private static final long LONGEST_MINUTES = 90;

    private final Process process;

    private HostProcess(Process process) {
        this.process = process;
    }

    static HostProcess start(Class<?> benchmark) throws IOException {
        return new HostProcess(java(System.getProperty("java.class.path"), benchmark, HOST)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start());
    }

    /** A process with the options of this JVM. */
    static ProcessBuilder java(String classPath, Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElse("java"));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", classPath, main.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    /** Takes the options like {@code -Dname=value} that a script has appended to the arguments. */
    static void takeProperties(String[] arguments) {
        Stream.of(arguments)
                .filter(each -> each.startsWith("-D"))
                .map(each -> each.substring(2).split("=", 2))
                .forEach(pair -> System.setProperty(pair[0], pair[1]));
    }

    /** Whether these are the arguments of such a process. */
    static boolean is(String[] arguments) {
        return arguments.length > 0 && arguments[0].equals(HOST);
    }

    /** Answers {@link #running} until the parent process has ended, then ends this one. */
    static void serve() throws IOException {
        while (System.in.read() >= 0) {
            System.out.println(RUNNING + EchoChild.RUNNING.get());
        }
        end();
    }

    /** Lets this process continue when it waits for a byte of input. */
    void signal() throws IOException {
        process.getOutputStream().write(0);
        process.getOutputStream().flush();
    }

    /** How many children run in this process. Waits until it has started. */
    int running() throws IOException {
        signal();
        String answer = process.inputReader()
                .lines()
                .filter(line -> line.startsWith(RUNNING))
                .findFirst()
                .orElseThrow();
        return Integer.parseInt(answer.substring(RUNNING.length()));
    }

    /** The processor time that this process has used so far. */
    Duration cpu() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    void kill() {
        process.destroyForcibly();
    }

    /** Ends the current process and those that it has started, without moving their children. */
    static void end() {
        end(0);
    }

    /**
     * Ends the processes when the current thread throws an exception, or when the benchmark takes too long. The threads of
     * Hazelcast would keep them alive.
     */
    static void endOnFailure() {
        Thread.UncaughtExceptionHandler fail = (thread, failure) -> {
            failure.printStackTrace();
            end(1);
        };
        Thread main = Thread.currentThread();
        main.setUncaughtExceptionHandler(fail);
        CompletableFuture.delayedExecutor(LONGEST_MINUTES, TimeUnit.MINUTES, Runnable::run)
                .execute(() -> fail.uncaughtException(main, new TimeoutException("the benchmark hangs")));
    }

    private static void end(int status) {
        ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
        Runtime.getRuntime().halt(status);
    }
}
