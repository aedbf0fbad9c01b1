package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.host.TypeReplies;
import io.github.distributedsupervisor.internal.placement.decisions.NodeLoss;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.AuditRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.Query;
import io.github.distributedsupervisor.internal.transport.NodeRequest.Query.Listing;
import io.github.distributedsupervisor.internal.transport.PartitionInternals;
import io.github.distributedsupervisor.operations.ChildCounts;
import io.github.distributedsupervisor.operations.ChildReport.MailboxReport;
import io.github.distributedsupervisor.operations.NodeReport;
import io.github.distributedsupervisor.operations.StuckChild;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Answers questions about the children of this node. Uses separate threads, so that the questions do not delay other
 * work. Refuses questions when too many are waiting.
 */
public final class ChildQueries {

    private static final Logger LOG = LogText.logger(ChildQueries.class);
    private static final String SIZE = "size";
    private static final String CAPACITY = "capacity";
    private static final String OLDEST_MILLIS = "oldest-millis";
    private static final String NEXT_START = "next-start";
    /** Occurs neither in the ids of nodes nor in the names of children. */
    private static final char SEPARATOR = '/';

    /** Precedes the name of a stuck child in an answer to COUNT.  */
    private static final String STUCK = "1000:";

    /** The same for a child whose schedules are paused. */
    private static final String PAUSED = "1004:";

    private static final int MAX_STUCK = 100;
    private static final int MOST_PAUSED = 100;
    private static final int MOST_NAMED = 1_000;
    private static final long COMPARISON_BYTES = 32 << 20;
    private static final long ENTRY_BYTES = 100;

    private final NodeContext context;
    private final ChildHost host;
    private final ChildTypes types;
    private final ChildDifferences childDifferences;
    private final ProcessLoad load = new ProcessLoad();
    private final AtomicLong waitingBytes = new AtomicLong();
    private final Function<Query, NodeReply> declarations;
    private final BiFunction<String, String, Map<String, Long>> borrowedEvents;

    /** @param borrowedEvents by a type and a publisher, the events that run here apart from the child of their listener */
    public ChildQueries(
            NodeContext context,
            ChildHost host,
            ChildTypes types,
            ChildDifferences childDifferences,
            Function<Query, NodeReply> declarations,
            BiFunction<String, String, Map<String, Long>> borrowedEvents) {
        this.borrowedEvents = borrowedEvents;
        this.declarations = declarations;
        this.context = context;
        this.host = host;
        this.types = types;
        this.childDifferences = childDifferences;
    }

    /**
     * Answers COMPARE with the differences between the children of this node and those that the coordinator expects.
     */
    void compare(AuditRequest.Compare request, Consumer<NodeReply> replyTo) {
        long bytes = request.incarnations().keySet().stream()
                .mapToLong(name -> ENTRY_BYTES + name.length())
                .sum();
        if (waitingBytes.get() > COMPARISON_BYTES) {
            replyTo.accept(NodeReply.RETRY);
            return;
        }
        Executor counting = task -> {
            context.threads().audits().execute(() -> {
                waitingBytes.addAndGet(-bytes);
                task.run();
            });
            waitingBytes.addAndGet(bytes); // must be last: the task may be refused
        };
        answerOn(counting, () -> differences(request), replyTo);
    }

    private static void answerOn(Executor executor, Supplier<NodeReply> answer, Consumer<NodeReply> replyTo) {
        try {
            executor.execute(() -> replyTo.accept(answer.get()));
        } catch (RejectedExecutionException e) {
            replyTo.accept(NodeReply.RETRY);
        }
    }

    private NodeReply differences(AuditRequest.Compare request) {
        try {
            return NodeReply.collected(childDifferences.find(request));
        } catch (RuntimeException e) { // for example because Hazelcast has shut down
            return NodeReply.RETRY;
        }
    }

    /** Answers on the threads for queries. */
    void handle(Query request, Consumer<NodeReply> replyTo) {
        answerOn(context.threads().queries(), () -> answerTo(request), replyTo);
    }

    private NodeReply answerTo(Query request) {
        try {
            if (request instanceof Listing listing) {
                return list(listing);
            } else if (request instanceof Query.Count) {
                Map<String, Long> numbers = encode(host.catalog().counts(), host.stuckChildren());
                numbers.putAll(TypeReplies.of(types));
                host.catalog().paused(MOST_PAUSED).forEach(name -> numbers.put(PAUSED + name, 1L));
                return NodeReply.collected(numbers, load.next());
            } else if (request instanceof Query.SleepersChanged sleepers) {
                context.lookup().sleeping().recountAfter(sleepers.changes());
                return NodeReply.ok(0);
            } else if (request instanceof Query.IfLost) {
                return ifLost();
            } else if (request instanceof Query.Declared || request instanceof Query.Differences) {
                return declarations.apply(request);
            } else {
                Query.Inspect inspect = (Query.Inspect) request;
                return inspect.recalls() ? recall(inspect.name()) : inspect(inspect.name());
            }
        } catch (RuntimeException e) {
            LOG.error("request {} failed", request.kind(), e);
            return NodeReply.RETRY;
        }
    }

    private NodeReply list(Listing listing) {
        return new NodeReply.Page(host.catalog().list(listing), host.catalog().total(listing)).toReply();
    }

    private NodeReply inspect(String name) {
        HostedChild child = host.find(name);
        return child == null
                ? NodeReply.NONE
                : NodeReply.collected(Map.of(
                        NEXT_START,
                        child.nextStart(),
                        SIZE,
                        (long) child.mailbox.size(),
                        CAPACITY,
                        (long) child.mailbox.capacity(),
                        OLDEST_MILLIS,
                        TimeUnit.NANOSECONDS.toMillis(
                                child.mailbox.waitingNanos(context.time().nanos()))));
    }

    private NodeReply recall(String publisher) {
        Map<String, Long> handled = new HashMap<>();
        for (String type : types.known()) {
            host.recallEvents(type, publisher).forEach((key, id) -> handled.put(key + SEPARATOR + type, id));
            borrowedEvents.apply(type, publisher).forEach((key, id) -> handled.put(key + SEPARATOR + type, id));
        }
        return NodeReply.collected(handled);
    }

    /** Describes the events in an answer to an INSPECT that recalls them, except those with the given keys. */
    public static List<String> handledEvents(NodeReply reply, List<String> except) {
        List<String> events = new ArrayList<>();
        reply.incarnations().forEach((key, id) -> {
            int separator = key.indexOf(SEPARATOR);
            if (separator >= 0 && !except.contains(key.substring(0, separator))) {
                events.add("the listener '" + key.substring(separator + 1) + "' is still handling its event " + id);
            }
        });
        return events;
    }

    private NodeReply ifLost() {
        List<ChildRecord> children = host.records();
        Map<String, String> nodes = NodeLoss.newNodes(
                context.directory().self(),
                children,
                context.directory().view(),
                new PartitionInternals(context.hazelcast())::replicasOf,
                context.directory().epochMillis());
        Map<String, Long> numbers = new HashMap<>();
        children.forEach(child -> numbers.merge(nodes.getOrDefault(child.name(), ""), 1L, Long::sum));
        children.stream()
                .map(ChildRecord::name)
                .sorted()
                .limit(MOST_NAMED)
                .forEach(child -> numbers.put(nodes.getOrDefault(child, "") + SEPARATOR + child, 1L));
        return NodeReply.collected(numbers);
    }

    /**
     * The content of an answer to IF_LOST.
     *
     * @param counts how many children would start on each node, by the id of the node; the empty id counts the children
     *     that would not run
     * @param nodes the ids of the new nodes by the names of the children, for the first 1,000 children
     */
    public record Forecast(Map<String, Long> counts, SortedMap<String, String> nodes) {

        public static Forecast of(NodeReply reply) {
            Map<String, Long> counts = new HashMap<>();
            SortedMap<String, String> nodes = new TreeMap<>();
            reply.incarnations().forEach((key, number) -> {
                int separator = key.indexOf(SEPARATOR);
                if (separator < 0) {
                    counts.put(key, number);
                } else {
                    nodes.put(key.substring(separator + 1), key.substring(0, separator));
                }
            });
            return new Forecast(counts, nodes);
        }
    }

    /** Reads an answer to INSPECT. */
    public static MailboxReport mailbox(NodeReply reply) {
        Map<String, Long> numbers = reply.incarnations();
        return new MailboxReport(
                numbers.getOrDefault(SIZE, 0L).intValue(),
                numbers.getOrDefault(CAPACITY, 0L).intValue(),
                Duration.ofMillis(numbers.getOrDefault(OLDEST_MILLIS, 0L)));
    }

    /** Reads when the back-off of a child ends, in an answer to INSPECT. Null when it is in none. */
    public static @Nullable Instant nextStart(NodeReply reply) {
        long at = reply.incarnations().getOrDefault(NEXT_START, 0L);
        return at == 0 ? null : Instant.ofEpochMilli(at);
    }

    static Map<String, Long> encode(ChildCounts counts, Map<String, Long> stuckMillis) {
        Map<String, Long> numbers = new HashMap<>();
        counts.byType()
                .forEach((type, byStatus) ->
                        byStatus.forEach((status, count) -> numbers.put(status.ordinal() + ":" + type, count)));
        stuckMillis.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(MAX_STUCK)
                .forEach(child -> numbers.put(STUCK + child.getKey(), child.getValue()));
        return numbers;
    }

    /** Reads the stuck children in a node's answer to COUNT. */
    public static List<StuckChild> stuck(NodeReply reply, SupervisorNode node) {
        return reply.incarnations().entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(STUCK))
                .map(entry -> new StuckChild(
                        EntityName.readable(entry.getKey().substring(STUCK.length())),
                        node,
                        Duration.ofMillis(entry.getValue())))
                .toList();
    }

    /** Reads the paused children in a node's answer to COUNT. */
    public static List<String> paused(NodeReply reply) {
        return reply.incarnations().keySet().stream()
                .filter(key -> key.startsWith(PAUSED))
                .map(key -> EntityName.readable(key.substring(PAUSED.length())))
                .toList();
    }

    /** Reads an answer to COUNT. */
    public static ChildCounts counts(NodeReply reply) {
        Map<String, Map<ChildStatus, Long>> byType = new HashMap<>();
        reply.incarnations().forEach((key, count) -> {
            int colon = key.indexOf(':');
            int status = Integer.parseInt(key.substring(0, colon));
            if (status < ChildStatus.values().length) { // a newer version may know more
                byType.computeIfAbsent(key.substring(colon + 1), type -> new EnumMap<>(ChildStatus.class))
                        .put(ChildStatus.values()[status], count);
            }
        });
        return new ChildCounts(byType);
    }

    /** The report of this node for the application that runs on it. Any thread; does not block. */
    public NodeReport report(boolean leaving, NodeReport.Store store) {
        Map<String, Long> waiting = new HashMap<>();
        host.eachChild(child -> waiting.merge(child.record().spec().type(), (long) child.mailbox.size(), Long::sum));
        return new NodeReport(
                context.directory().localNode(),
                leaving,
                context.status().report(),
                host.catalog().counts(),
                waiting,
                types.offered(),
                store);
    }
}
