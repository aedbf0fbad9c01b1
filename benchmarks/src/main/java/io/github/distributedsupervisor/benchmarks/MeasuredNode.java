package io.github.distributedsupervisor.benchmarks;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A process of a {@link MeasuredCluster}. It answers each command on its input with a line of numbers. */
public final class MeasuredNode {

    static final String ANSWER = "ANSWER";

    private static final long LATENCY_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

    private final Contestant contestant;
    private final Map<Boolean, LongFunction<CompletionStage<?>>> calls = new HashMap<>();
    private int started;
    private @Nullable CalledNames called;

    /** What a process runs. */
    enum Kind {
        HAZELCAST,
        SUPERVISOR,
        PEKKO,
        PEKKO_REMEMBERING,
        REGISTERED_OBJECTS,
        PEKKO_REGISTERED_ACTORS
    }

    /** What a process can be asked. Each command takes one number. */
    enum Command {
        /** Waits for this many nodes. */
        AWAIT_NODES,
        /** Answers calls per second, and the median and p99 of single calls in microseconds. 1 is remote, 0 local. */
        CALL,
        /** Starts this many more objects, and answers the starts per second. */
        START,
        /** Answers how many children run in this process. */
        RUNNING,
        /** Answers the used heap in bytes. */
        HEAP,
        /** Chooses this many of the started children for {@link #CALL_CHOSEN}. */
        CHOOSE,
        /** Answers what {@link CalledNames#callAll} returns. */
        CALL_CHOSEN
    }

    private MeasuredNode(Contestant contestant) {
        this.contestant = contestant;
    }

    /** Arguments: a {@link Kind} and the number of nodes. Ends with its input. */
    public static void main(String[] arguments) throws Exception {
        HostProcess.endOnFailure();
        MeasuredNode node = new MeasuredNode(create(Kind.valueOf(arguments[0]), Integer.parseInt(arguments[1])));
        serve((command, number) -> node.answer(Command.valueOf(command), number));
    }

    interface Answers {
        double[] to(String command, int number) throws Exception;
    }

    static void serve(Answers answers) throws Exception {
        System.out.println(ANSWER);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ", 2);
            double[] answer = answers.to(words[0], Integer.parseInt(words[1]));
            System.out.println(ANSWER
                    + Arrays.stream(answer).mapToObj(number -> " " + number).collect(Collectors.joining()));
        }
        HostProcess.end();
    }

    private static Contestant create(Kind kind, int nodes) {
        return switch (kind) {
            case HAZELCAST -> new HazelcastContestant();
            case SUPERVISOR -> SupervisorContestant.inMemory();
            case PEKKO -> new PekkoContestant(nodes, false);
            case PEKKO_REMEMBERING -> new PekkoContestant(nodes, true);
            case REGISTERED_OBJECTS -> new RegisteredObjects();
            case PEKKO_REGISTERED_ACTORS -> new PekkoRegisteredActors(nodes);
        };
    }

    private double[] answer(Command command, int number) throws Exception {
        return switch (command) {
            case AWAIT_NODES -> {
                contestant.awaitNodes(number);
                yield new double[0];
            }
            case CALL -> call(number == 1);
            case START -> new double[] {start(number)};
            case RUNNING -> new double[] {EchoChild.RUNNING.get()};
            case HEAP -> new double[] {(double) Rounds.heap()};
            case CHOOSE -> {
                called = new CalledNames(
                        ((SupervisorContestant) contestant).supervisor(),
                        IntStream.range(0, number)
                                .mapToObj(i -> name((long) i * started / number))
                                .toList());
                yield new double[0];
            }
            case CALL_CHOSEN -> Objects.requireNonNull(called).callAll();
        };
    }

    private double[] call(boolean remote) throws Exception {
        LongFunction<CompletionStage<?>> request = calls.get(remote);
        if (request == null) {
            request = contestant.calls(remote);
            calls.put(remote, request);
        }
        double perSecond = Rounds.perSecond(request);
        LongConsumer blocking = contestant.blocking(request, remote);
        List<Double> micros = new ArrayList<>();
        long end = System.nanoTime() + LATENCY_NANOS;
        for (long sent = System.nanoTime(); sent < end; sent = System.nanoTime()) {
            blocking.accept(micros.size());
            micros.add((System.nanoTime() - sent) / 1e3);
        }
        micros.sort(null);
        return new double[] {perSecond, micros.get(micros.size() / 2), micros.get(micros.size() * 99 / 100)};
    }

    private double start(int count) throws Exception {
        List<String> names = IntStream.range(started, started + count)
                .mapToObj(MeasuredNode::name)
                .toList();
        started += count;
        long begin = System.nanoTime();
        contestant.start(names);
        return count * 1e9 / (System.nanoTime() - begin);
    }

    private static String name(long number) {
        return "child-" + number;
    }
}
