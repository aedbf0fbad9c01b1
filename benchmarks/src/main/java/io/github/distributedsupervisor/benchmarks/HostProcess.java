package io.github.distributedsupervisor.benchmarks;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Starts and ends the processes of a benchmark. */
final class HostProcess {

    private static final long LONGEST_MINUTES = 90;

    private HostProcess() {}

    /** A process with the options of this JVM. */
    static ProcessBuilder java(String classPath, Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElse("java"));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", classPath, main.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    /** Adds the jars of a peer that is not in the jar of the benchmarks, because it would configure itself in each of them. */
    static String classPathWith(String peer) {
        String own = System.getProperty("java.class.path");
        Path first = Path.of(own.split(File.pathSeparator, 2)[0]);
        return own + File.pathSeparator + first.resolveSibling(peer) + "/*";
    }

    /** Takes the options like {@code -Dname=value} that a script has appended to the arguments. */
    static void takeProperties(String[] arguments) {
        Stream.of(arguments)
                .filter(each -> each.startsWith("-D"))
                .map(each -> each.substring(2).split("=", 2))
                .forEach(pair -> System.setProperty(pair[0], pair[1]));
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
