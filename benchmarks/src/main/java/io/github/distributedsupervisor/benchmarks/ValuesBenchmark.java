package io.github.distributedsupervisor.benchmarks;

import com.hazelcast.core.Hazelcast;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/**
 * Compares the call rates of this version with those of another, whose core jar is the argument. Each version has a process
 * with two nodes, and they take turns. A <i>checked</i> value validates its components. A <i>listed</i> one copies a list,
 * and so is read back and compared.
 */
public final class ValuesBenchmark {

    private static final int WARM_UP_ROUNDS = Integer.getInteger("warm-up", 20);
    private static final int ROUNDS = Integer.getInteger("rounds", 21);
    private static final long ROUND_NANOS = 200_000_000;
    private static final int IN_FLIGHT = 64;
    private static final int CHILDREN = 16;
    private static final String RATE = "RATE ";

    private record Plain(long number, String text) {}

    private record Checked(long number, String text) {
        Checked {
            Objects.requireNonNull(text);
        }
    }

    private record Listed(long number, List<String> texts) {
        Listed {
            texts = List.copyOf(texts);
        }
    }

    private static final class Echo implements Child {
        @Override
        public Object onCall(Object message) {
            return message;
        }
    }

    /** Keeps the last 20 messages. */
    @Durable
    private static final class Journal implements Child, Stateful<List<Object>> {

        private List<Object> entries = new ArrayList<>();

        @Override
        public Object onCall(Object message) {
            entries.add(message);
            if (entries.size() > 20) {
                entries.remove(0);
            }
            return entries.size();
        }

        @Override
        public List<Object> captureState() {
            return entries;
        }

        @Override
        public void restoreState(List<Object> state) {
            entries = state;
        }
    }

    private static final List<String> CASES = List.of(
            "local-plain",
            "local-checked",
            "remote-plain",
            "remote-checked",
            "remote-listed",
            "durable-plain",
            "durable-checked",
            "durable-listed");

    private ValuesBenchmark() {}

    public static void main(String[] arguments) throws IOException {
        if (arguments[0].equals("--port")) {
            serve(Integer.parseInt(arguments[1]));
            System.exit(0);
        }
        String classPath = System.getProperty("java.class.path");
        Process own = start(classPath, 6191);
        Process other = start(arguments[0] + File.pathSeparator + classPath, 6201);
        try {
            for (int i = 0; i < WARM_UP_ROUNDS; i++) {
                for (String name : CASES) {
                    rateOf(own, name);
                    rateOf(other, name);
                }
            }
            for (String name : CASES) {
                compare(name, own, other);
            }
        } finally {
            own.destroyForcibly();
            other.destroyForcibly();
        }
    }

    private static void compare(String name, Process own, Process other) throws IOException {
        List<Double> rates = new ArrayList<>();
        List<Double> others = new ArrayList<>();
        for (int i = 0; i < ROUNDS; i++) {
            rates.add(rateOf(own, name));
            others.add(rateOf(other, name));
        }
        System.out.printf(
                Locale.ROOT,
                "BENCHMARK values case=%s calls_per_s=%.0f other_calls_per_s=%.0f ratio=%.2f%n",
                name,
                Rounds.median(rates),
                Rounds.median(others),
                Figures.ratio(rates, others));
    }

    private static Process start(String classPath, int port) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new ProcessBuilder(
                        java,
                        "-Xms512m",
                        "-Xmx512m",
                        "-XX:+UseSerialGC",
                        "-cp",
                        classPath,
                        ValuesBenchmark.class.getName(),
                        "--port",
                        String.valueOf(port))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static double rateOf(Process process, String name) throws IOException {
        process.outputWriter(StandardCharsets.UTF_8).append(name).append('\n').flush();
        String line = process.inputReader(StandardCharsets.UTF_8)
                .lines()
                .filter(each -> each.startsWith(RATE))
                .findFirst()
                .orElseThrow();
        return Double.parseDouble(line.substring(RATE.length()));
    }

    private static void serve(int port) throws IOException {
        DistributedSupervisor caller = node("local", port);
        node("remote", port);
        for (String name : CASES) {
            for (int i = 0; i < CHILDREN; i++) {
                caller.startChild(ChildSpec.of(name.startsWith("durable") ? "journal" : "echo")
                        .name(name + i)
                        .requiredNode(name.startsWith("local") ? "local" : "remote"));
            }
        }
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String name = commands.readLine(); name != null; name = commands.readLine()) {
            System.out.println(RATE + round(caller, name));
        }
    }

    private static DistributedSupervisor node(String name, int port) {
        return DistributedSupervisor.builder(Hazelcast.newHazelcastInstance(Loopback.config(port)))
                .nodeName(name)
                .messagePackage(ValuesBenchmark.class.getPackageName())
                .childType("echo", arguments -> new Echo())
                .childType("journal", arguments -> new Journal())
                .build();
    }

    private static double round(DistributedSupervisor caller, String name) {
        List<String> children =
                IntStream.range(0, CHILDREN).mapToObj(i -> name + i).toList();
        String text = "x".repeat(100);
        LongFunction<Object> message = switch (name.substring(name.indexOf('-') + 1)) {
            case "plain" -> number -> new Plain(number, text);
            case "checked" -> number -> new Checked(number, text);
            default -> number -> new Listed(number, List.of(text));
        };
        CompletableFuture<?>[] open = new CompletableFuture<?>[IN_FLIGHT];
        long calls = 0;
        long began = System.nanoTime();
        while (System.nanoTime() - began < ROUND_NANOS) {
            for (int i = 0; i < IN_FLIGHT; i++, calls++) {
                open[i] = caller.callAsync(children.get(i % CHILDREN), message.apply(calls));
            }
            CompletableFuture.allOf(open).join();
        }
        return calls * 1e9 / (System.nanoTime() - began);
    }
}
