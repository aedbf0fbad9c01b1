package io.github.distributedsupervisor.internal.transport;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A request from the supervisor of one node to that of another. All requests are idempotent and can be repeated.
 *
 * @param kind the kind of request
 * @param name the name of the child; in TERMINATING the reason; in BULLETIN the nodes that ask; empty if there is none
 * @param number an incarnation; 0 for any; in RUN_NOW the time of the request in epoch millis
 * @param node the id of a node; in RUN_NOW the name of the schedule or reminder; in ASK_TAKEOVER the ids of all members
 *     that the sender sees, separated by spaces
 * @param id the id of the start request that created the child. It stays the same when the child restarts or moves, but
 *     a later child with the same name has another id. In RELAY_LEASE and BULLETIN the digest of the nodes that the sender knows
 * @param spec the child to start
 * @param numbers a number for each child, by name: its incarnation; in TERMINATING the ordinal of its status; in CLAIM
 *     the ordinal of the reason
 * @param announcement the state of the sender
 * @param listing the children to list
 * @param states in MERGE_STATE the last state of the stopped instance, then, if known, the state that both instances
 *     started from
 * @param starts in START_MANY the requests of the kind START
 */
public record NodeRequest(
        Kind kind,
        String name,
        long number,
        @Nullable String node,
        @Nullable UUID id,
        @Nullable StoredSpec spec,
        Map<String, Long> numbers,
        @Nullable Announcement announcement,
        @Nullable Listing listing,
        List<byte[]> states,
        List<NodeRequest> starts) {

    /** Without a listing, states and starts. */
    public NodeRequest(
            Kind kind,
            String name,
            long number,
            @Nullable String node,
            @Nullable UUID id,
            @Nullable StoredSpec spec,
            Map<String, Long> numbers,
            @Nullable Announcement announcement) {
        this(kind, name, number, node, id, spec, numbers, announcement, null, List.of(), List.of());
    }

    /** The kind of a request. Sent by ordinal: add new values only at the end. */
    public enum Kind {
        /** To a coordinator: start {@code spec} unless the name is taken. */
        START,
        /** To a coordinator: stop the child permanently. */
        TERMINATE,
        /** To the host in the record: run the child, and answer when {@code onStart} has returned. */
        RUN,
        /** To the host: stop the child permanently. */
        STOP,
        /** To the host: stop the child, save its state and hand it off to {@code node}. */
        RELEASE,
        /** To a node: claim a child whose incarnation no longer runs on any node. */
        CLAIM,
        /**
         * To all: which of these children do you run, and in which incarnation? Also, for some time, do not confirm the
         * lease of nodes that are not in my list of members.
         */
        ASK_TAKEOVER,
        /** To all: this is my state. The reply contains the state of the receiver. */
        ANNOUNCE,
        /**
         * To all, from {@code node}: these records name you as the host. Repair those that you do not run, and reply
         * with the other children that you run.
         */
        COMPARE,
        /** To a coordinator: a message is waiting for this child. Start it if it is asleep or has an on-demand type. */
        WAKE,
        /** To a coordinator: release the child from quarantine. */
        RELEASE_FROM_QUARANTINE,
        /** To all: I am about to shut down, and these are my children. */
        TERMINATING,
        /**
         * To all: which of the children in {@code listing} do you host or coordinate, and how many are there in total?
         */
        LIST,
        /** To all: how many children do you host or coordinate? */
        COUNT,
        /** To a host: how many messages are waiting for this child? */
        INSPECT,
        /** To a coordinator, which forwards it to the host: restart this instance and keep its state. */
        RESTART,
        /**
         * To a coordinator, which forwards it to the host: make {@code node} the node of the child and move it there.
         */
        MOVE,
        /** To a coordinator, which forwards it to the host: remove the preferred or required node of the child. */
        UNPIN,
        /** To a node: move all your children and partitions to other nodes. */
        DRAIN,
        /**
         * To all: am I still a member? A node that confirms this allows the sender to run its children for the time of
         * a lease.
         */
        LEASE,
        /** To a host: another instance of this child ran on the other side of a network split. Merge its last state. */
        MERGE_STATE,
        /** To a node: where would your children run if you were lost? */
        IF_LOST,
        /** To a coordinator, which forwards it to the host: let a schedule or reminder run now. */
        RUN_NOW,
        /** To a coordinator, which forwards it to the host: begin no more runs of schedules and reminders. */
        PAUSE,
        /** To a coordinator, which forwards it to the host: end a PAUSE. */
        RESUME,
        /** To a node that was drained: take children and partitions again. */
        UNDRAIN,
        /** To the relay of a large cluster: put my LEASE request into your next BULLETIN. */
        RELAY_LEASE,
        /** To all, from the relay: these nodes ask for their leases. */
        BULLETIN,
        /** To a coordinator: handle each of {@code starts}. Answer RETRY for those that take longer than the others. */
        START_MANY
    }

    public static NodeRequest about(Kind kind, String name, long number) {
        return new NodeRequest(kind, name, number, null, null, null, Map.of(), null);
    }

    /**
     * @param start the id of the request that created the child; null for any
     */
    public static NodeRequest about(Kind kind, String name, long number, @Nullable UUID start) {
        return new NodeRequest(kind, name, number, null, start, null, Map.of(), null);
    }

    public static NodeRequest claim(String name, long incarnation, StartReason reason) {
        Map<String, Long> reasons = Map.of(name, (long) reason.ordinal());
        return new NodeRequest(Kind.CLAIM, name, incarnation, null, null, null, reasons, null);
    }

    /** The reason in CLAIM. */
    public StartReason reason() {
        return StartReason.values()[numbers.getOrDefault(name, 0L).intValue()];
    }

    public static NodeRequest start(StoredSpec spec, UUID id) {
        return new NodeRequest(Kind.START, spec.name(), 0, null, id, spec, Map.of(), null);
    }

    public static NodeRequest startMany(List<NodeRequest> starts) {
        return new NodeRequest(Kind.START_MANY, "", 0, null, null, null, Map.of(), null, null, List.of(), starts);
    }

    /**
     * @param seen the record of the child to terminate; null when the sender has found none
     * @param incarnation the only incarnation to terminate; 0 for any
     */
    public static NodeRequest terminate(String name, @Nullable ChildRecord seen, long incarnation) {
        UUID start = seen == null ? null : seen.startId();
        Map<String, Long> known = seen == null ? Map.of() : Map.of(name, seen.incarnation());
        return new NodeRequest(Kind.TERMINATE, name, incarnation, null, start, null, known, null);
    }

    /**
     * @param spec the child to start, if it has an on-demand type that the sender knows
     */
    public static NodeRequest wake(String name, @Nullable StoredSpec spec) {
        return new NodeRequest(Kind.WAKE, name, 0, null, null, spec, Map.of(), null);
    }

    public static NodeRequest release(String name, long incarnation, @Nullable String target) {
        return new NodeRequest(Kind.RELEASE, name, incarnation, target, null, null, Map.of(), null);
    }

    public static NodeRequest move(String name, String target) {
        return new NodeRequest(Kind.MOVE, name, 0, target, null, null, Map.of(), null);
    }

    public static NodeRequest runNow(String name, String schedule, long now) {
        return new NodeRequest(Kind.RUN_NOW, name, now, schedule, null, null, Map.of(), null);
    }

    public static NodeRequest list(Listing listing) {
        return new NodeRequest(Kind.LIST, "", 0, null, null, null, Map.of(), null, listing, List.of(), List.of());
    }

    public static NodeRequest compare(String coordinator, Map<String, Long> incarnations) {
        return new NodeRequest(Kind.COMPARE, "", 0, coordinator, null, null, incarnations, null);
    }

    public static NodeRequest askTakeover(Map<String, Long> incarnations, Set<String> members) {
        return new NodeRequest(Kind.ASK_TAKEOVER, "", 0, String.join(" ", members), null, null, incarnations, null);
    }

    /** The members in ASK_TAKEOVER. */
    public Set<String> members() {
        return node == null ? Set.of() : Set.of(node.split(" "));
    }

    public static NodeRequest announce(Announcement announcement) {
        return new NodeRequest(Kind.ANNOUNCE, "", 0, null, null, null, Map.of(), announcement);
    }

    public static NodeRequest lease(Announcement announcement) {
        return new NodeRequest(Kind.LEASE, "", 0, null, null, null, Map.of(), announcement);
    }

    public static NodeRequest relayLease(Announcement announcement, UUID digest) {
        return new NodeRequest(Kind.RELAY_LEASE, "", 0, null, digest, null, Map.of(), announcement);
    }

    public static NodeRequest bulletin(String senders, UUID digest) {
        return about(Kind.BULLETIN, senders, 0, digest);
    }

    public static NodeRequest mergeState(String name, byte[] state, byte @Nullable [] common) {
        List<byte[]> states = common == null ? List.of(state) : List.of(state, common);
        return new NodeRequest(Kind.MERGE_STATE, name, 0, null, null, null, Map.of(), null, null, states, List.of());
    }

    public static NodeRequest terminating(Announcement announcement, String reason, Map<String, ChildStatus> children) {
        Map<String, Long> numbers = new HashMap<>();
        children.forEach((name, status) -> numbers.put(name, (long) status.ordinal()));
        return new NodeRequest(Kind.TERMINATING, reason, 0, null, null, null, numbers, announcement);
    }

    /** The children in TERMINATING. */
    public Map<String, ChildStatus> statuses() {
        ChildStatus[] known = ChildStatus.values();
        Map<String, ChildStatus> statuses = new HashMap<>();
        numbers.forEach((name, ordinal) -> statuses.put(name, known[ordinal.intValue()]));
        return statuses;
    }
}
