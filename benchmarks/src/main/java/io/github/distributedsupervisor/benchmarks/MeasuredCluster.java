package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.benchmarks.MeasuredNode.Command;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The processes of one contestant. It has them for itself, so no other shares its heap or its compiled code. */
final class MeasuredCluster implements AutoCloseable {

    private final String classPath;
    private final Enum<?> kind;
    private final int size;
    private final List<String> options;
    private final int port = Loopback.freePort();
    private final List<Process> nodes = new ArrayList<>();

    /** Starts the processes, and waits until they form a cluster. The class around the kind is their program. */
    MeasuredCluster(String classPath, Enum<?> kind, int size, String... options) throws IOException {
        this.options = List.of(options);
        this.classPath = classPath;
        this.kind = kind;
        this.size = size;
        fill();
    }

    /** Starts the processes that are missing. The first one is alone at first, because the others join it. */
    void fill() throws IOException {
        if (nodes.isEmpty()) {
            nodes.add(launch(true));
            read(nodes.get(0));
        }
        int present = nodes.size();
        while (nodes.size() < size) {
            nodes.add(launch(false));
        }
        for (Process added : nodes.subList(present, size)) {
            read(added);
        }
        askAll(Command.AWAIT_NODES, size);
    }

    private Process launch(boolean first) throws IOException {
        ProcessBuilder builder = HostProcess.java(
                classPath, kind.getDeclaringClass().getEnclosingClass(), kind.name(), Integer.toString(size));
        builder.command().addAll(1, Loopback.options(port, first));
        builder.command().addAll(1, options);
        String url = System.getProperty(DatabaseServer.current().property);
        if (url != null) {
            builder.command().add(1, "-D" + DatabaseServer.current().property + "=" + url);
        }
        return builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    /** Asks the first process. */
    double[] ask(Enum<?> command, int number) throws IOException {
        send(nodes.get(0), command, number);
        return read(nodes.get(0));
    }

    /** Asks all processes at the same time. */
    List<double[]> askAll(Enum<?> command, int number) throws IOException {
        for (Process node : nodes) {
            send(node, command, number);
        }
        List<double[]> answers = new ArrayList<>();
        for (Process node : nodes) {
            answers.add(read(node));
        }
        return answers;
    }

    /** The sum of the answers of all processes. */
    double sum(Enum<?> command) throws IOException {
        return askAll(command, 0).stream().mapToDouble(answer -> answer[0]).sum();
    }

    private static void send(Process node, Enum<?> command, int number) throws IOException {
        BufferedWriter input = node.outputWriter(StandardCharsets.UTF_8);
        input.write(command + " " + number + "\n");
        input.flush();
    }

    private double[] read(Process node) throws IOException {
        BufferedReader output = node.inputReader(StandardCharsets.UTF_8);
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(MeasuredNode.ANSWER)) {
                return Arrays.stream(line.split(" ", -1))
                        .skip(1)
                        .mapToDouble(Double::parseDouble)
                        .toArray();
            }
            System.err.println(line);
        }
        throw new IOException("a process of " + kind + " has ended");
    }

    /** The processor time of all processes so far, with their compilers and garbage collectors. */
    double cpuSeconds() {
        return nodes.stream()
                        .mapToLong(node ->
                                node.info().totalCpuDuration().orElseThrow().toMillis())
                        .sum()
                / 1e3;
    }

    /** Ends the youngest process with SIGKILL. */
    void killOne() {
        nodes.remove(nodes.size() - 1).destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        nodes.forEach(Process::destroyForcibly);
        nodes.forEach(node -> node.onExit().join());
    }
}
