package io.github.distributedsupervisor.boot.streams;

/** Starts the main method of a test in a process with 256 MB, which ends when they are used up. */
public final class Jvm {

    private Jvm() {}

    public static ProcessBuilder of(String classPath, Class<?> main, String argument) {
        return new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-Xmx256m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:+UseSerialGC",
                        "-Djava.net.preferIPv4Stack=true",
                        "-cp",
                        classPath,
                        main.getName(),
                        argument)
                .redirectErrorStream(true);
    }
}
