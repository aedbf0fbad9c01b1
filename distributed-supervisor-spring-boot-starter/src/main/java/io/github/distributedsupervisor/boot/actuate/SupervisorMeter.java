package io.github.distributedsupervisor.boot.actuate;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * All meters. They are registered from these values, and the reference page is generated from them. Each has the tag
 * {@value #SUPERVISOR}. No tag contains the name of a child.
 */
enum SupervisorMeter {
    CHILDREN(
            "children",
            Kind.GAUGE,
            "Children on this node, and children that run on no node and are coordinated by this one.",
            SupervisorMeter.CHILD_TYPE,
            "state"),
    MAILBOX_SIZE(
            "mailbox.size", Kind.GAUGE, "Messages that wait for children of this node.", SupervisorMeter.CHILD_TYPE),
    STREAMS_OPEN(
            "streams.open",
            Kind.GAUGE,
            "Streams that the children of this node serve (side=served), and that its subscribers read (side=read).",
            "side"),
    STREAMS_BUFFERED("streams.buffered", Kind.GAUGE, "Bytes of the elements of streams that wait on this node."),
    REGISTRATIONS_OPEN("registrations.open", Kind.GAUGE, "Objects that are registered on this node."),
    REGISTRATIONS_REPLACED(
            "registrations.replaced",
            Kind.COUNTER,
            "Registrations of this node whose name a newer one, or a child, has taken."),
    WATCHES_OPEN("watches.open", Kind.GAUGE, "Watches of the beans and children of this node."),
    TOPICS_ACTIVE("topics.active", Kind.GAUGE, "Topics that have subscribers on this node."),
    TOPICS_SUBSCRIBERS("topics.subscribers", Kind.GAUGE, "Subscribers of topics on this node."),
    TOPICS_BUFFERED(
            "topics.buffered", Kind.GAUGE, "Bytes of the messages of topics that wait for subscribers or other nodes."),
    TOPICS_PUBLISHED("topics.published", Kind.COUNTER, "Messages that this node has published to topics."),
    TOPICS_DELIVERED(
            "topics.delivered",
            Kind.COUNTER,
            "Messages that the subscribers of this node have got, counted for each of them."),
    TOPICS_MISSED(
            "topics.missed",
            Kind.COUNTER,
            "Times that a subscriber of this node was told that it may have missed messages."),
    MESSAGES_BACKLOG(
            "messages.backlog",
            Kind.GAUGE,
            "Durable messages that have not taken effect: due, delayed, dead or refused. Each node that can receive one, or has sent one, counts those of the whole cluster, so take the maximum.",
            "state"),
    MESSAGES_OLDEST(
            "messages.oldest",
            Kind.GAUGE,
            "Seconds for which the oldest durable message of the cluster has been due. Take the maximum of all nodes."),
    MESSAGES_AGE(
            "messages.age",
            Kind.GAUGE,
            "Seconds for which the oldest durable message to a type or listener, or its oldest failing reminder or"
                    + " schedule, has been due, including its retries. Take the maximum of all nodes.",
            SupervisorMeter.CHILD_TYPE),
    NODES("nodes", Kind.GAUGE, "Nodes that this node sees."),
    ROLE(
            "role",
            Kind.GAUGE,
            "1 for the role that this node has, 0 for the others. Only in the database set-up.",
            "role"),
    LEASE_LONGEST_PAUSE(
            "lease.longest.pause",
            Kind.GAUGE,
            "Seconds of the longest time between two renewals of this node's short lease, since its start. It is about 0.25 on a"
                    + " healthy node. From 1.4, other nodes take its entities. Only in the database set-up."),
    CHILD_STARTS(
            "child.starts",
            Kind.COUNTER,
            "Starts of children on this node, for whatever reason.",
            SupervisorMeter.CHILD_TYPE,
            "reason"),
    CHILD_FAILURES(
            "child.failures", Kind.COUNTER, "Crashes of children of this node.", SupervisorMeter.CHILD_TYPE, "error"),
    CHILD_QUARANTINES(
            "child.quarantines",
            Kind.COUNTER,
            "Children of this node that needed more restarts than they are allowed.",
            SupervisorMeter.CHILD_TYPE),
    CHILD_RUNS(
            "child.runs",
            Kind.TIMER,
            "How long runs of schedules and reminders took on this node.",
            SupervisorMeter.CHILD_TYPE,
            "outcome"),
    CHILD_RUNS_DELAY(
            "child.runs.delay",
            Kind.TIMER,
            "How long after their time runs of schedules and reminders began on this node.",
            SupervisorMeter.CHILD_TYPE),
    FAILOVER(
            "failover",
            Kind.TIMER,
            "Time from when this node noticed the loss of a node until a child of that node ran here, recorded for each child."),
    MESSAGES_DROPPED(
            "messages.dropped",
            Kind.COUNTER,
            "Casts and sends from this node that reached no child, and durable messages of toExisting that found none."),
    REPLIES_LATE("replies.late", Kind.COUNTER, "Answers that came to this node after their caller had given up."),
    EVENTS_DROPPED("events.dropped", Kind.COUNTER, "Events that a listener of this node was too slow for."),
    CHILDREN_STUCK(
            "children.stuck",
            Kind.GAUGE,
            "Children and durable listeners of this node that are in the same method for more than 30 seconds."),
    CHILDREN_ABANDONED(
            "children.abandoned", Kind.COUNTER, "Children of this node whose threads run on after they were stopped."),
    STORE_UNSAVED(
            "store.unsaved",
            Kind.GAUGE,
            "Records of children that this node has changed and the store does not have yet."),
    RECORDS_UNCONVERTED(
            "records.unconverted",
            Kind.GAUGE,
            "Records of this node whose arguments or state are still in the format of an earlier version."),
    CERTIFICATE_REMAINING(
            "certificate.remaining",
            Kind.GAUGE,
            "Seconds until the certificate of this node, or that of its authority, expires. Only with cluster.ssl.bundle."),
    AUDIT(
            "audit",
            Kind.COUNTER,
            "Children that this node coordinates and that were missing, ran twice, or ran without a record for more"
                    + " than two sweeps.",
            "finding");

    /** The prefix of all names. */
    static final String PREFIX = "distributed.supervisor.";

    /** The tag that names the supervisor. */
    static final String SUPERVISOR = "supervisor";

    /** The tag that names the type of the children. */
    static final String CHILD_TYPE = "child.type";

    /** The type of a meter. */
    enum Kind {
        GAUGE,
        COUNTER,
        TIMER
    }

    private final String meterName;
    private final Kind kind;
    private final String description;
    private final List<String> tagKeys;

    SupervisorMeter(String name, Kind kind, String description, String... furtherTags) {
        this.meterName = PREFIX + name;
        this.kind = kind;
        this.description = description;
        this.tagKeys = List.of(furtherTags);
    }

    String meterName() {
        return meterName;
    }

    Kind kind() {
        return kind;
    }

    String description() {
        return description;
    }

    /** Returns the tags in addition to {@link #SUPERVISOR}, in the order in which their values are passed. */
    List<String> tagKeys() {
        return tagKeys;
    }

    <T> void gauge(MeterRegistry registry, T source, ToDoubleFunction<T> value, String supervisor, String... tags) {
        Gauge.builder(meterName, source, value)
                .tags(tags(supervisor, tags))
                .description(description)
                .strongReference(true)
                .register(registry);
    }

    <T> void functionCounter(
            MeterRegistry registry, T source, ToDoubleFunction<T> count, String supervisor, String... tags) {
        FunctionCounter.builder(meterName, source, count)
                .tags(tags(supervisor, tags))
                .description(description)
                .register(registry);
    }

    void increment(MeterRegistry registry, String supervisor, String... tags) {
        Counter.builder(meterName)
                .tags(tags(supervisor, tags))
                .description(description)
                .register(registry)
                .increment();
    }

    Timer timer(MeterRegistry registry, String supervisor, String... tags) {
        return Timer.builder(meterName)
                .tags(tags(supervisor, tags))
                .description(description)
                .register(registry);
    }

    private Tags tags(String supervisor, String... values) {
        if (values.length != tagKeys.size()) {
            throw new IllegalArgumentException(meterName + " has the tags " + tagKeys);
        }
        Tags tags = Tags.of(SUPERVISOR, supervisor);
        for (int i = 0; i < values.length; i++) {
            tags = tags.and(tagKeys.get(i), values[i]);
        }
        return tags;
    }
}
