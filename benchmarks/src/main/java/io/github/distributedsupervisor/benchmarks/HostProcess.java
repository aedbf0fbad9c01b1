package io.github.distributedsupervisor.benchmarks;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/** The other processes of a benchmark, which run the same program. */
final class HostProcess {

    private static final String HOST = "host";

    private HostProcess() {}

    static Process start(Class<?> benchmark) throws IOException {
        return java(System.getProperty("java.class.path"), benchmark, HOST)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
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

    /** Whether these are the arguments of such a process. */
    static boolean is(String[] arguments) {
        return arguments.length > 0 && arguments[0].equals(HOST);
    }

    /** Waits for the end of the parent process, then ends this one. */
    static void serve() throws IOException {
        System.in.read();
        Runtime.getRuntime().halt(0);
    }
}
