package io.github.distributedsupervisor.internal.transport;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a {@link NodeRequest}.
 *
 * @param status the result
 * @param number an incarnation, unless a method or a record of this class reads it as something else; in answers to
 *     COUNT the load of the process
 * @param text a readable reason
 * @param failure the exception of a child that did not start
 * @param incarnations incarnations by the names of children; other numbers in answers to COUNT, INSPECT and IF_LOST
 * @param announcement the state of the node that replies
 * @param answers with the status MANY the answer to each start, in the order of the request
 * @param thrown with the status ANSWERED what {@code onStart} has thrown
 */
public record NodeReply(
        Status status,
        long number,
        @Nullable String text,
        @Nullable ChildFailure failure,
        Map<String, Long> incarnations,
        @Nullable Announcement announcement,
        List<NodeReply> answers,
        Reply.@Nullable Failed thrown) {

    /** Without further answers. */
    public NodeReply(
            Status status,
            long number,
            @Nullable String text,
            @Nullable ChildFailure failure,
            Map<String, Long> incarnations,
            @Nullable Announcement announcement) {
        this(status, number, text, failure, incarnations, announcement, List.of(), null);
    }

    /** The result of a request. Sent by ordinal: add new values only at the end. */
    public enum Status {
        /** Done. */
        OK,
        /** There is no such child, or the node runs no supervisor. */
        NONE,
        /** The name is taken. */
        TAKEN,
        /** It failed, and another attempt would fail too. The text says why. */
        FAILED,
        /** Not possible now or on this node. Ask again. */
        RETRY,
        /** The child declined to start. The text says why. */
        DECLINED,
        /** The nodes have different versions, and one could not read the request or the reply. The text says which. */
        NOT_UNDERSTOOD,
        /** The answer to START_MANY and DIFFERENCES. */
        MANY,
        /** Like FAILED, when {@code onStart} of a transactional child has thrown an answer. */
        ANSWERED
    }

    private static final String OTHER_ARGUMENTS = "other arguments";

    public static final NodeReply NONE = of(Status.NONE);
    public static final NodeReply RETRY = of(Status.RETRY);

    private static NodeReply of(Status status) {
        return new NodeReply(status, 0, null, null, Map.of(), null);
    }

    /** Like {@link #RETRY}, if nothing will change for so long unless a caller asks. */
    public static NodeReply retryAfter(long millis) {
        return new NodeReply(Status.RETRY, millis, null, null, Map.of(), null);
    }

    public static NodeReply ok(long incarnation) {
        return new NodeReply(Status.OK, incarnation, null, null, Map.of(), null);
    }

    public static NodeReply text(long number, String text) {
        return new NodeReply(Status.OK, number, text, null, Map.of(), null);
    }

    public static NodeReply many(List<NodeReply> answers) {
        return new NodeReply(Status.MANY, 0, null, null, Map.of(), null, answers, null);
    }

    public static NodeReply taken(long incarnation) {
        return new NodeReply(Status.TAKEN, incarnation, null, null, Map.of(), null);
    }

    /** Like {@link #taken}, if the arguments of the child have other bytes than those of the request. */
    public static NodeReply takenWithOtherArguments(long incarnation) {
        return new NodeReply(Status.TAKEN, incarnation, OTHER_ARGUMENTS, null, Map.of(), null);
    }

    public boolean hasOtherArguments() {
        return status == Status.TAKEN && OTHER_ARGUMENTS.equals(text);
    }

    public static NodeReply failed(ChildFailure failure) {
        return new NodeReply(Status.FAILED, 0, failure.summary(), failure, Map.of(), null);
    }

    /** The child failed and is in quarantine. Its name stays taken. */
    public static NodeReply quarantined(ChildFailure failure, long incarnation) {
        return new NodeReply(Status.FAILED, incarnation, failure.summary(), failure, Map.of(), null);
    }

    /** With {@code hasReceipts}, a tombstone remains that may answer repeated calls. */
    public static NodeReply answered(ChildFailure failure, Reply.Failed thrown, boolean hasReceipts) {
        return new NodeReply(
                Status.ANSWERED, hasReceipts ? 1 : 0, failure.summary(), failure, Map.of(), null, List.of(), thrown);
    }

    public static NodeReply notUnderstood(String why) {
        return new NodeReply(Status.NOT_UNDERSTOOD, 0, why, null, Map.of(), null);
    }

    public static NodeReply declined(String reason) {
        return new NodeReply(Status.DECLINED, 0, reason, null, Map.of(), null);
    }

    /** An answer with numbers by name, and one more number. */
    public static NodeReply collected(Map<String, Long> incarnations, long number) {
        return new NodeReply(Status.OK, number, null, null, incarnations, null);
    }

    public static NodeReply collected(Map<String, Long> incarnations) {
        return collected(incarnations, 0);
    }

    /**
     * Confirms the sender of LEASE.
     *
     * @param confirmedBefore whether a quorum has ever confirmed the node that replies
     */
    public static NodeReply confirmed(Announcement announcement, boolean confirmedBefore) {
        return new NodeReply(Status.OK, confirmedBefore ? 1 : 0, null, null, Map.of(), announcement);
    }

    /**
     * Does not confirm the sender of LEASE.
     *
     * @param confirmedBefore whether a quorum has ever confirmed the node that replies
     */
    public static NodeReply notConfirmed(boolean confirmedBefore) {
        return new NodeReply(Status.NONE, confirmedBefore ? 1 : 0, null, null, Map.of(), null);
    }

    /** The text of a DECLINED to WAKE_DIRECTLY that does not come from the child. */
    public static final String UP_TO_COORDINATOR = "~up to its coordinator";

    /** Answers WAKE. The node is null while the child is still on its way. */
    public static NodeReply runsOn(@Nullable String node) {
        return new NodeReply(Status.OK, 0, node, null, Map.of(), null);
    }

    /** In an OK to WAKE: the node of the child; null when the coordinator does not tell it. */
    public @Nullable String host() {
        return isOk() ? text : null;
    }

    public static NodeReply announced(Announcement announcement) {
        return new NodeReply(Status.OK, 0, null, null, Map.of(), announcement);
    }

    public boolean isOk() {
        return status == Status.OK;
    }

    /** For a request to the node that a record names. If the child is not there, the caller must ask again. */
    public NodeReply retryIfNone() {
        return status == Status.NONE ? RETRY : this;
    }

    /** In an answer to LEASE: whether a quorum has ever confirmed the node that replies. */
    public boolean confirmedBefore() {
        return number > 0;
    }

    /** In a FAILED to START: whether the child is in quarantine, so that its name stays taken. */
    public boolean inQuarantine() {
        return status == Status.FAILED && number != 0;
    }

    /** In ANSWERED: whether a tombstone has receipts. */
    public boolean hasReceipts() {
        return number != 0;
    }

    /**
     * The answer to ASK_TAKEOVER.
     *
     * @param running the incarnations of those children in the question that the node runs or is claiming
     * @param holdMillis for how long lost nodes may still run their children
     */
    public record TakeoverAnswer(Map<String, Long> running, long holdMillis) {

        public static TakeoverAnswer of(NodeReply reply) {
            return new TakeoverAnswer(reply.incarnations, reply.number);
        }

        public NodeReply toReply() {
            return collected(running, holdMillis);
        }
    }

    /**
     * The answer to LIST.
     *
     * @param incarnations of the first children that match, by their names
     * @param total how many children match
     */
    public record Page(Map<String, Long> incarnations, long total) {

        public static Page of(NodeReply reply) {
            return new Page(reply.incarnations, reply.number);
        }

        public NodeReply toReply() {
            return collected(incarnations, total);
        }
    }
}
