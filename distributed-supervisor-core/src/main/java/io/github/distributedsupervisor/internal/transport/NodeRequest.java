package io.github.distributedsupervisor.internal.transport;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.internal.placement.decisions.Asker;
import io.github.distributedsupervisor.internal.placement.decisions.SpecChanges;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A request from the supervisor of one node to that of another. All requests are idempotent and can be repeated. Each
 * belongs to one of five families, and each family has one handler. {@code WireNodeRequest} defines their bytes.
 *
 * <p>A {@code startId} is the id of the start request that created a child. It stays the same when the child restarts
 * or moves, but a later child with the same name has another id.
 */
public sealed interface NodeRequest {

    default Kind kind() {
        return Objects.requireNonNull(Kind.OF_CLASS.get(getClass()));
    }

    /** Starts, stops or moves children. Handled on the control thread. */
    sealed interface ChildRequest extends NodeRequest {

        /** A request about one child. */
        sealed interface Named extends ChildRequest {
            String name();
        }

        /** The request of an operator to a coordinator, which forwards it to the host. */
        sealed interface Forwarded extends Named {}

        /** To a coordinator: start the child unless its name is taken. */
        record Start(StoredSpec spec, UUID startId, Asker asker) implements Named {

            public Start(StoredSpec spec, UUID startId) {
                this(spec, startId, Asker.UNNAMED);
            }

            @Override
            public String name() {
                return spec.name();
            }
        }

        /** To a coordinator: handle each start. All have the same asker. Answer RETRY for those that take longer than the others. */
        record StartMany(List<Start> starts) implements ChildRequest {}

        /**
         * To a coordinator: stop the child permanently.
         *
         * @param startId of the record that the sender has read; null when it has found none
         * @param seenIncarnation of that record; 0 when there is none
         * @param incarnation the only incarnation to terminate; 0 for any
         */
        record Terminate(String name, @Nullable UUID startId, long seenIncarnation, long incarnation) implements Named {

            public static Terminate of(String name, @Nullable ChildRecord seen, long incarnation) {
                return seen == null
                        ? new Terminate(name, null, 0, incarnation)
                        : new Terminate(name, seen.startId(), seen.incarnation(), incarnation);
            }
        }

        /** To the host in the record: run the child, and answer when {@code onStart} has returned. */
        record Run(String name, long incarnation) implements Named {}

        /**
         * To the host: stop the child permanently.
         *
         * @param startId null for any
         * @param incarnation 0 for any
         */
        record Stop(String name, @Nullable UUID startId, long incarnation) implements Named {}

        /** To the host: stop the child, save its state and hand it off to the node {@code target}. */
        record Release(
                String name, long incarnation, @Nullable String target) implements Named {}

        /** To a node: claim a child whose incarnation no longer runs on any node. */
        record Claim(
                String name,
                long incarnation,
                StartReason reason,
                @Nullable ChildRecord asleep) implements Named {

            /** Without the record of a sleeping child, the receiver reads it.  */
            public Claim(String name, long incarnation, StartReason reason) {
                this(name, incarnation, reason, null);
            }
        }

        /**
         * To a coordinator: a message is waiting for this child. Start it if it is asleep or has an on-demand type.
         *
         * @param onDemand the child to start, if it has an on-demand type that the sender knows
         */
        record Wake(String name, @Nullable StoredSpec onDemand, Asker asker) implements Named {

            public Wake(String name, @Nullable StoredSpec onDemand) {
                this(name, onDemand, Asker.UNNAMED);
            }
        }

        /**
         * To a node with a short lease: like {@link Wake}, but go by the row alone, and take the child if it is free. The answer is
         * DECLINED if that is up to its coordinator.
         *
         * @param called whether a caller waits, for whom the child may be taken from a living holder
         * @param forwarded whether the sender has found the lease of the receiver in the row
         */
        record WakeDirectly(String name, @Nullable StoredSpec onDemand, boolean called, boolean forwarded)
                implements Named {}

        /**
         * To a coordinator: release the child from quarantine.
         *
         * @param startId null for any
         */
        record ReleaseFromQuarantine(String name, @Nullable UUID startId) implements Named {}

        /**
         * To a host: another instance of this child ran on the other side of a network split. Merge its last state.
         *
         * @param common the state that both instances started from, if it is known
         */
        @SuppressWarnings("ArrayRecordComponent") // never compared
        record MergeState(String name, byte[] state, byte @Nullable [] common) implements Named {}

        /** Restart this instance and keep its state. */
        record Restart(String name, long incarnation) implements Forwarded {}

        /**
         * Give the child this spec. The answer is TAKEN if it is not the child with the spec that the sender has seen.
         *
         * @param seen the {@linkplain SpecChanges#fingerprint fingerprint} of that spec
         */
        record Update(StoredSpec spec, UUID startId, long seen) implements Forwarded {
            public static Update of(ChildRecord seen, StoredSpec wanted) {
                return new Update(wanted, seen.startId(), SpecChanges.fingerprint(seen.spec()));
            }

            public boolean isFor(ChildRecord record) {
                return startId.equals(record.startId()) && seen == SpecChanges.fingerprint(record.spec());
            }

            @Override
            public String name() {
                return spec.name();
            }
        }

        /** Make {@code target} the node of the child and move it there. */
        record Move(String name, String target) implements Forwarded {}

        /** Remove the preferred or required node of the child. */
        record Unpin(String name) implements Forwarded {}

        /** Let a schedule or reminder run now, which is at {@code epochMillis} for the sender. */
        record RunNow(String name, String schedule, long epochMillis) implements Forwarded {}

        /** Begin no more runs of schedules and reminders. */
        record Pause(String name) implements Forwarded {}

        /** End a {@link Pause}. */
        record Resume(String name) implements Forwarded {}

        /** To a node: move all your children and partitions to other nodes. */
        record Drain() implements ChildRequest {}

        /** To a node that was drained: take children and partitions again. */
        record Undrain() implements ChildRequest {}
    }

    /** About leases and the states of nodes. Handled on the thread that receives it. */
    sealed interface MembershipRequest extends NodeRequest {

        /** To all: this is my state. The reply contains the state of the receiver. */
        record Announce(Announcement sender) implements MembershipRequest {}

        /** To all: I am about to shut down, and these are my children. */
        record Terminating(Announcement sender, String reason, Map<String, ChildStatus> children)
                implements MembershipRequest {}

        /** To all: am I still a member? A node that confirms this lets the sender run its children for one lease. */
        record AskLease(Announcement sender) implements MembershipRequest {}

        /** To a node with a short lease: do you answer? */
        record Ping() implements MembershipRequest {}
    }

    /** Asks which children really run on a node. Never waits for the control thread. */
    sealed interface AuditRequest extends NodeRequest {

        /**
         * To all: which of these children do you run, and in which incarnation? Also, for some time, do not confirm the
         * lease of nodes that are not among my members.
         *
         * @param incarnations those in the records, by the names of the children
         * @param members the ids of all members that the sender sees
         * @param term the term in which the sender asks; 0 in a cluster without terms
         */
        record AskTakeover(Map<String, Long> incarnations, Set<String> members, long term) implements AuditRequest {}

        /**
         * To all, from {@code coordinator}: these records name you as the host. Repair those that you do not run, and
         * reply with the other children that you run.
         *
         * @param partitions the partitions that are meant; null for all that the sender coordinates
         */
        record Compare(
                String coordinator,
                Map<String, Long> incarnations,
                @Nullable Set<Integer> partitions) implements AuditRequest {}
    }

    /**
     * From the child of a listener, about the attempts that it lends to other nodes. Begins on the thread that receives it.
     * A loan must not be repeated, and is refused after a question of a later instance or with a higher number.
     */
    sealed interface LoanRequest extends NodeRequest {

        /** The name of the child. */
        String listener();

        long incarnation();

        /** Grows with each request of that instance. */
        long number();

        /**
         * Make one attempt at these events now, and answer when it has ended. RETRY says that it has not begun.
         *
         * @param expiresAt it must not begin after this time, in epoch millis; 0 for any time
         */
        record Lend(
                String listener, long incarnation, long number, boolean suspected, long expiresAt, List<byte[]> events)
                implements LoanRequest {}

        /**
         * Which events of this listener do you run? The answer has their keys by their ids.
         *
         * @param interruptsBelow interrupt the loans with a lower number, and those of earlier instances; 0 for none
         */
        record AskLoans(String listener, long incarnation, long number, long interruptsBelow) implements LoanRequest {}
    }

    /** The question of an operator. Changes nothing, and is answered on the threads for queries. */
    sealed interface Query extends NodeRequest {

        /**
         * To all: which of these children do you host or coordinate, and how many are there in total?
         *
         * @param prefix the names start with this; empty for all
         * @param contains the names contain this; empty for all
         * @param status the status of the children; null for all
         * @param type the type of the children; null for all
         * @param hostedOnly whether to list only children that run on a node
         * @param limit the largest number of names
         * @param after list only names that come after this one
         */
        record Listing(
                String prefix,
                String contains,
                @Nullable ChildStatus status,
                @Nullable String type,
                boolean hostedOnly,
                int limit,
                String after)
                implements Query {

            /** Whether there is no condition on the names. */
            public boolean anyName() {
                return prefix.isEmpty() && contains.isEmpty();
            }

            /** Whether children with this type and status match. */
            public boolean fits(String ofType, ChildStatus doing) {
                return (type == null || type.equals(ofType)) && (status == null || status == doing);
            }
        }

        /** To all: how many children do you host or coordinate? */
        record Count() implements Query {}

        /**
         * To a host: how many messages are waiting for this child?
         *
         * @param recalls to all instead: the events of this child are deleted, so which of them do your listeners still
         *     handle?
         */
        record Inspect(String name, boolean recalls) implements Query {

            public Inspect(String name) {
                this(name, false);
            }
        }

        /** To a node: where would your children run if you were lost? */
        record IfLost() implements Query {}

        /**
         * To all: which children and templates do you declare?
         *
         * @param known the id of the last answer, which need not be sent again
         */
        record Declared(long known) implements Query {}

        /** To all: which children differ from their declarations? */
        record Differences() implements Query {}

        /** To the node that counts the sleeping children: so many of them have come or gone here since the last report. */
        record SleepersChanged(long changes) implements Query {}
    }

    /** Names a request on the wire and in messages. Sent by ordinal: add new values only at the end. */
    enum Kind {
        START(ChildRequest.Start.class),
        TERMINATE(ChildRequest.Terminate.class),
        RUN(ChildRequest.Run.class),
        STOP(ChildRequest.Stop.class),
        RELEASE(ChildRequest.Release.class),
        CLAIM(ChildRequest.Claim.class),
        ASK_TAKEOVER(AuditRequest.AskTakeover.class),
        ANNOUNCE(MembershipRequest.Announce.class),
        COMPARE(AuditRequest.Compare.class),
        WAKE(ChildRequest.Wake.class),
        RELEASE_FROM_QUARANTINE(ChildRequest.ReleaseFromQuarantine.class),
        TERMINATING(MembershipRequest.Terminating.class),
        LIST(Query.Listing.class),
        COUNT(Query.Count.class),
        INSPECT(Query.Inspect.class),
        RESTART(ChildRequest.Restart.class),
        MOVE(ChildRequest.Move.class),
        UNPIN(ChildRequest.Unpin.class),
        DRAIN(ChildRequest.Drain.class),
        LEASE(MembershipRequest.AskLease.class),
        MERGE_STATE(ChildRequest.MergeState.class),
        IF_LOST(Query.IfLost.class),
        RUN_NOW(ChildRequest.RunNow.class),
        PAUSE(ChildRequest.Pause.class),
        RESUME(ChildRequest.Resume.class),
        UNDRAIN(ChildRequest.Undrain.class),
        /**
         * This and the next only keep their numbers taken. Nodes of 0.7 send them without a database if there are more
         * than eight. They get NOT_UNDERSTOOD, and ask each node for their lease in the next of its four rounds.
         */
        RELAY_LEASE(null),
        BULLETIN(null),
        START_MANY(ChildRequest.StartMany.class),
        UPDATE(ChildRequest.Update.class),
        DECLARED(Query.Declared.class),
        DIFFERENCES(Query.Differences.class),
        SLEEPERS_CHANGED(Query.SleepersChanged.class),
        LEND(LoanRequest.Lend.class),
        ASK_LOANS(LoanRequest.AskLoans.class),
        PING(MembershipRequest.Ping.class),
        WAKE_DIRECTLY(ChildRequest.WakeDirectly.class);

        private static final Map<Class<?>, Kind> OF_CLASS = Arrays.stream(values())
                .filter(kind -> kind.type != null)
                .collect(Collectors.toUnmodifiableMap(kind -> kind.type, kind -> kind));

        private final @Nullable Class<? extends NodeRequest> type;

        Kind(@Nullable Class<? extends NodeRequest> type) {
            this.type = type;
        }
    }
}
