package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.Schedule;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.boot.actuate.HistoryViews.Event;
import io.github.distributedsupervisor.operations.ChildPage;
import io.github.distributedsupervisor.operations.ChildReport;
import io.github.distributedsupervisor.operations.HistoryEvent;
import io.github.distributedsupervisor.operations.NodeReport;
import io.github.distributedsupervisor.operations.PlacementExplanation;
import io.github.distributedsupervisor.operations.StuckChild;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import io.github.distributedsupervisor.operations.SupervisorOverview;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** The answers of {@link SupervisorEndpoint}. */
final class SupervisorViews {

    private static final int CONFLICT = 409;
    private static final int FORBIDDEN = 403;

    private SupervisorViews() {}

    /**
     * A supervisor, its nodes and one page of its children.
     *
     * @param name its name
     * @param node the node that answers, or null while it is not part of the cluster
     * @param nodes all nodes
     * @param lease whether the node that answers may run children, and how many nodes must confirm that
     * @param children how many children there are in the cluster
     * @param statuses how many children have each status
     * @param types how many children there are of each type
     * @param items one page of the matching children
     * @param sort the order of the items
     * @param after the key of the next page; null when this is the last page
     * @param total how many children match in total
     * @param unreachable names of the nodes that did not answer; their children are missing
     * @param events the latest events, newest first; empty unless requested
     */
    public record Summary(
            String name,
            @Nullable Node node,
            List<HostingNode> nodes,
            NodeReport.Lease lease,
            Counts children,
            Map<ChildStatus, Long> statuses,
            Map<String, Long> types,
            List<Item> items,
            String sort,
            @Nullable String after,
            long total,
            List<String> unreachable,
            List<Event> events) {

        static Summary of(
                String name, SupervisorOperations operations, ChildOrder.Sorted found, List<HistoryEvent> events) {
            SupervisorOverview overview = operations.overview();
            ChildPage page = found.page();
            List<HostingNode> nodes = new ArrayList<>();
            overview.nodes()
                    .forEach((node, children) -> nodes.add(
                            HostingNode.of(node, children, overview.load().get(node))));
            Map<String, Long> types = new TreeMap<>();
            overview.children()
                    .byType()
                    .forEach((type, counts) -> types.put(
                            type,
                            counts.values().stream().mapToLong(Long::longValue).sum()));
            return new Summary(
                    name,
                    overview.nodes().keySet().stream()
                            .filter(SupervisorNode::local)
                            .findFirst()
                            .map(Node::of)
                            .orElse(null),
                    nodes,
                    operations.local().lease(),
                    new Counts(overview.children().total(), overview.children().of(ChildStatus.RUNNING)),
                    overview.children().byStatus(),
                    types,
                    page.items().stream().map(Item::of).toList(),
                    found.order(),
                    page.after(),
                    page.total(),
                    Stream.concat(overview.unreachable().stream(), page.unreachable().stream())
                            .distinct()
                            .toList(),
                    events.stream().map(Event::of).toList());
        }
    }

    /** A {@link StuckChild}, with a time that scripts can calculate with. */
    record Stuck(String name, Node node, long busyMillis) {

        static List<Stuck> allOf(SupervisorOperations operations) {
            return operations.stuckChildren().stream()
                    .map(child -> new Stuck(
                            child.name(),
                            new Node(child.node().id(), child.node().name()),
                            child.busyFor().toMillis()))
                    .toList();
        }
    }

    /**
     * A node.
     *
     * @param id its id
     * @param name its name
     */
    public record Node(String id, String name) {

        static @Nullable Node of(@Nullable SupervisorNode node) {
            return node == null ? null : new Node(node.id(), node.name());
        }
    }

    /**
     * A node and what it hosts.
     *
     * @param id its id
     * @param name its name
     * @param address host and port of its Hazelcast member
     * @param local whether it is the node that answers
     * @param draining whether it is leaving or was drained; it accepts no children
     * @param children how many children it hosts; -1 when it did not answer
     * @param load how busy its process keeps the processors, from 0 to 1; null when it is not known
     * @param version the version of its application, or null
     * @param build the build of its application; null for a node of 0.7.0
     */
    public record HostingNode(
            String id,
            String name,
            String address,
            boolean local,
            boolean draining,
            long children,
            @Nullable Double load,
            @Nullable String version,
            @Nullable String build) {

        static HostingNode of(SupervisorNode node, long children, @Nullable Double load) {
            return new HostingNode(
                    node.id(),
                    node.name(),
                    node.address(),
                    node.local(),
                    node.draining(),
                    children,
                    load,
                    node.version(),
                    node.build());
        }
    }

    /**
     * How many children there are.
     *
     * @param total all children, whatever their status
     * @param running the children that handle messages
     */
    public record Counts(long total, long running) {}

    /**
     * A child in a list.
     *
     * @param name its name
     * @param type its type
     * @param status what it is doing
     * @param node the node it runs on, or null while it runs nowhere
     * @param incarnation increases with each start of a child with this name
     * @param restarts how often it was restarted after a crash
     */
    public record Item(
            String name,
            String type,
            ChildStatus status,
            @Nullable Node node,
            long incarnation,
            int restarts) {

        static Item of(ChildInfo child) {
            return new Item(
                    child.name(),
                    child.type(),
                    child.status(),
                    Node.of(child.node()),
                    child.incarnation(),
                    child.restarts());
        }
    }

    /**
     * The details of a child.
     *
     * @param name its name
     * @param type its type
     * @param status what it is doing
     * @param node the node it runs on, or null while it runs nowhere
     * @param incarnation increases with each start of a child with this name
     * @param pin its preferred or required node, or null
     * @param mailbox its mailbox, or null when it runs nowhere or its node does not answer
     * @param restarts how often it was restarted after a crash
     * @param failures its last failures, oldest first
     * @param schedules its schedules and reminders
     * @param paused whether its schedules and reminders are paused
     */
    public record Detail(
            String name,
            String type,
            ChildStatus status,
            @Nullable Node node,
            long incarnation,
            @Nullable NodePin pin,
            @Nullable Mailbox mailbox,
            Restarts restarts,
            List<ChildFailure> failures,
            List<PlannedRun> schedules,
            boolean paused) {

        static Detail of(ChildReport report) {
            ChildInfo child = report.info();
            return new Detail(
                    child.name(),
                    child.type(),
                    child.status(),
                    Node.of(child.node()),
                    child.incarnation(),
                    child.pin(),
                    Mailbox.of(report.mailbox()),
                    new Restarts(
                            child.restarts(),
                            report.restartsInWindow(),
                            report.intensity().maxRestarts(),
                            report.intensity().within().toMillis(),
                            report.limited(),
                            report.nextStart()),
                    child.failures(),
                    report.schedules().stream().map(PlannedRun::of).toList(),
                    report.paused());
        }
    }

    /**
     * A schedule or reminder of a child.
     *
     * @param name its name
     * @param times the period, or the cron expression with its time zone; null for a reminder
     * @param next when it is due next, or null for never
     * @param last its last run, or null
     */
    public record PlannedRun(
            String name, @Nullable String times, @Nullable Instant next, ChildReport.@Nullable RunReport last) {

        static PlannedRun of(ChildReport.ScheduleReport report) {
            Schedule schedule = report.schedule();
            return new PlannedRun(
                    report.name(), schedule == null ? null : schedule.toString(), report.next(), report.last());
        }
    }

    /**
     * The mailbox of a child.
     *
     * @param size how many messages wait
     * @param capacity how many may wait
     * @param oldestMillis how long the oldest message has been waiting, in milliseconds
     */
    public record Mailbox(int size, int capacity, long oldestMillis) {

        static @Nullable Mailbox of(ChildReport.@Nullable MailboxReport report) {
            return report == null
                    ? null
                    : new Mailbox(
                            report.size(), report.capacity(), report.oldest().toMillis());
        }
    }

    /**
     * How often a child was restarted.
     *
     * @param total the number of all restarts
     * @param inWindow how many of them count now
     * @param allowed how many may count
     * @param windowMillis how long each restart counts, in milliseconds
     * @param limited whether one more than {@code allowed} quarantines the child
     * @param nextStart when its back-off ends, or null
     */
    public record Restarts(
            int total,
            int inWindow,
            int allowed,
            long windowMillis,
            boolean limited,
            @Nullable Instant nextStart) {}

    /**
     * Why a child runs on its node.
     *
     * @param name its name
     * @param node the node it runs on, or null while it runs nowhere
     * @param belongs the node on which it should run, or null when no node can run it
     * @param reason why it should run there
     * @param pin its preferred or required node, or null
     * @param coordinator the node that decides where it runs
     * @param ifLost for each node: where the child would run if that node were lost
     */
    public record Explanation(
            String name,
            @Nullable Node node,
            @Nullable Node belongs,
            PlacementExplanation.Reason reason,
            @Nullable NodePin pin,
            @Nullable Node coordinator,
            List<Loss> ifLost) {

        static Explanation of(PlacementExplanation explained) {
            return new Explanation(
                    explained.name(),
                    Node.of(explained.node()),
                    Node.of(explained.belongs()),
                    explained.reason(),
                    explained.pin(),
                    Node.of(explained.coordinator()),
                    explained.ifLost().stream()
                            .map(loss -> new Loss(Node.of(loss.lost()), Node.of(loss.then()), loss.moves()))
                            .toList());
        }
    }

    /**
     * Where a child would run if a node were lost.
     *
     * @param lost the lost node
     * @param then where the child would run, or null for nowhere
     * @param moves whether the child would move
     */
    public record Loss(@Nullable Node lost, @Nullable Node then, boolean moves) {}

    /**
     * The result of an action.
     *
     * @param action the action
     * @param target the child or node
     * @param problem why it was not done, or null
     */
    public record Outcome(
            String action, String target, @Nullable String problem) {

        static WebEndpointResponse<Outcome> done(String action, String target) {
            return new WebEndpointResponse<>(new Outcome(action, target, null));
        }

        static WebEndpointResponse<Outcome> unknown(String action, String target) {
            return unknown(action, target, "not found");
        }

        static WebEndpointResponse<Outcome> unknown(String action, String target, String problem) {
            return new WebEndpointResponse<>(
                    new Outcome(action, target, problem), WebEndpointResponse.STATUS_NOT_FOUND);
        }

        static WebEndpointResponse<Outcome> refused(String action, String target, String problem) {
            return new WebEndpointResponse<>(new Outcome(action, target, problem), FORBIDDEN);
        }

        static WebEndpointResponse<Outcome> conflict(String action, String target, String problem) {
            return new WebEndpointResponse<>(new Outcome(action, target, problem), CONFLICT);
        }

        static WebEndpointResponse<Outcome> late(String action, String target, String problem) {
            return new WebEndpointResponse<>(
                    new Outcome(action, target, problem), WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE);
        }
    }
}
