package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.boot.actuate.SupervisorViews.Node;
import io.github.distributedsupervisor.operations.HistoryEvent;
import io.github.distributedsupervisor.operations.LossForecast;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The answers of {@link SupervisorEndpoint} about past events, and about what would happen if a node were lost. */
final class HistoryViews {

    private HistoryViews() {}

    /**
     * The history of a child.
     *
     * @param name the name of the child
     * @param events the events, newest first
     */
    public record History(String name, List<Event> events) {

        static History of(String name, List<HistoryEvent> events) {
            return new History(name, events.stream().map(Event::of).toList());
        }
    }

    /**
     * An event of a child or a node.
     *
     * @param at when it happened
     * @param kind what happened
     * @param child the child, or null for an event of a node
     * @param incarnation the instance of the child
     * @param node the name of the node
     * @param from the name of the node where the child ran before, or null
     * @param downtimeMillis how long the child did not run, or null
     * @param failure the exception in one line, or null
     * @param schedule the schedule or reminder that ran, or null
     */
    public record Event(
            Instant at,
            HistoryEvent.Kind kind,
            @Nullable String child,
            long incarnation,
            String node,
            @Nullable String from,
            @Nullable Long downtimeMillis,
            @Nullable String failure,
            @Nullable String schedule) {

        static Event of(HistoryEvent event) {
            Duration downtime = event.downtime();
            return new Event(
                    event.at(),
                    event.kind(),
                    event.child(),
                    event.incarnation(),
                    event.node(),
                    event.from(),
                    downtime == null ? null : downtime.toMillis(),
                    event.failure(),
                    event.schedule());
        }
    }

    /**
     * Where the children of a node would run if it were lost.
     *
     * @param lost the node
     * @param targets how many children each of the other nodes would get
     * @param nowhere how many children would run nowhere
     * @param moves the first 1,000 children, ordered by name
     */
    public record Forecast(@Nullable Node lost, List<Target> targets, long nowhere, List<Move> moves) {

        static Forecast of(LossForecast forecast) {
            List<Target> targets = new ArrayList<>();
            forecast.targets().forEach((node, children) -> targets.add(new Target(Node.of(node), children)));
            return new Forecast(
                    Node.of(forecast.lost()),
                    targets,
                    forecast.nowhere(),
                    forecast.moves().stream()
                            .map(move -> new Move(move.child(), Node.of(move.to())))
                            .toList());
        }
    }

    /**
     * A node that would get children.
     *
     * @param node the node
     * @param children how many
     */
    public record Target(@Nullable Node node, long children) {}

    /**
     * A child that would run elsewhere.
     *
     * @param child its name
     * @param to the node that would run it, or null for nowhere
     */
    public record Move(String child, @Nullable Node to) {}
}
