package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.benchmarks.InterfacesNode.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Times each feature through each interface, one use at a time, on each input. */
public final class InterfacesBenchmark {

    /** The features from {@link #OVERVIEW} on are those of operators. */
    enum Feature {
        PLAIN_CALL,
        DURABLE_CALL,
        TRANSACTIONAL_CALL,
        KEYED_CALL,
        MESSAGE,
        EVENT,
        KEYED_EVENT,
        BATCH,
        NAMED_EVENT,
        REMINDER,
        STREAM,
        REGISTRATION,
        REGISTERED_CALL,
        WATCH,
        TOPIC,
        LINKED_CHILD,
        ENSURE_ALL,
        OVERVIEW,
        CHILDREN,
        CHILD,
        STATE,
        FAILED_MESSAGES,
        FAILED_OF_KEY,
        RETRY,
        PURGE
    }

    /** An interface, and the process that uses it. */
    enum Way {
        LOCAL(Kind.HOST),
        REMOTE(Kind.DRAINED),
        CLIENT(Kind.CLIENT),
        ENDPOINT(Kind.HOST),
        CONSOLE(Kind.HOST),
        KIT(Kind.KIT);

        final Kind process;

        Way(Kind process) {
            this.process = process;
        }

        boolean offers(Feature feature) {
            return switch (this) {
                case LOCAL, REMOTE, KIT -> true;
                case CLIENT -> feature != Feature.PURGE;
                case CONSOLE -> feature.compareTo(Feature.OVERVIEW) >= 0;
                case ENDPOINT -> CONSOLE.offers(feature) && feature != Feature.STATE;
            };
        }
    }

    /** Each input has its own cluster and database. */
    enum Input {
        SMALL(100, 100),
        LARGE(200_000, 100),
        CROWDED(100, Integer.getInteger("crowd", 20_000));

        /** The size of each argument, state, event and element. */
        final int bytes;

        /** The number of other entities, of registrations, and of delayed events. Each ten of them have a tenant. */
        final int stock;

        Input(int bytes, int stock) {
            this.bytes = bytes;
            this.stock = stock;
        }
    }

    record Cell(Feature feature, Way way, Input input) {

        static final List<Cell> ALL = Stream.of(Feature.values())
                .flatMap(feature -> Stream.of(Way.values())
                        .filter(way -> way.offers(feature))
                        .flatMap(way -> Stream.of(Input.values()).map(input -> new Cell(feature, way, input))))
                .toList();
    }

    private InterfacesBenchmark() {}

    /** Takes names of {@link Feature}, or measures all. */
    public static void main(String[] arguments) throws IOException {
        HostProcess.endOnFailure();
        HostProcess.takeProperties(arguments);
        List<Feature> named = Stream.of(arguments)
                .filter(each -> !each.startsWith("-D"))
                .map(Feature::valueOf)
                .toList();
        List<Cell> cells = Cell.ALL.stream()
                .filter(cell -> named.isEmpty() || named.contains(cell.feature()))
                .toList();
        for (Input input : Input.values()) {
            SupervisedCarts.database().execute("CREATE DATABASE " + input);
        }
        Map<Kind, MeasuredCluster> processes = new EnumMap<>(Kind.class);
        for (Kind kind : Kind.values()) {
            processes.put(kind, new MeasuredCluster(HostProcess.classPathWith("interfaces"), kind, 1, "-Xmx2g"));
        }
        print(cells, measure(new ArrayList<>(cells), processes));
        HostProcess.end();
    }

    private static Figures measure(List<Cell> cells, Map<Kind, MeasuredCluster> processes) throws IOException {
        Figures figures = new Figures();
        for (int round = -Integer.getInteger("warm-up", 2); round < Integer.getInteger("rounds", 5); round++) {
            for (Cell cell : cells) {
                MeasuredCluster process = Objects.requireNonNull(processes.get(cell.way().process));
                double micros = process.ask(InterfacesNode.Command.MEASURE, Cell.ALL.indexOf(cell))[0];
                if (round >= 0) {
                    figures.add(cell.toString(), micros);
                }
            }
            Collections.reverse(cells);
        }
        return figures;
    }

    private static void print(List<Cell> cells, Figures figures) {
        System.out.println("| Feature | Interface | Small, in ms | To local | Large to small | Crowded to small |");
        System.out.println("|---|---|---|---|---|---|");
        for (Cell cell : cells) {
            if (cell.input() == Input.SMALL) {
                double small = median(figures, cell);
                System.out.printf(
                        Locale.ROOT,
                        "| %s | %s | %.3f | %.1f | %.1f | %.1f |%n",
                        cell.feature(),
                        cell.way(),
                        small / 1e3,
                        small / median(figures, new Cell(cell.feature(), Way.LOCAL, Input.SMALL)),
                        median(figures, new Cell(cell.feature(), cell.way(), Input.LARGE)) / small,
                        median(figures, new Cell(cell.feature(), cell.way(), Input.CROWDED)) / small);
            }
        }
    }

    private static double median(Figures figures, Cell cell) {
        return Rounds.median(figures.of(cell.toString()));
    }
}
