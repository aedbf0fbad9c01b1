package io.github.distributedsupervisor.internal.simulation;

import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The rules that keep the promises of the library. A test switches off one at a time and looks for a failure. */
public enum Mitigation {
    LEASE_CHECK(224, "the lease is checked before each message and start"),
    STOP_WHEN_LOST(13, "children stop when their node has no lease and gets none"),
    FROM_SENDING(null, "a lease counts from when it was asked for, not from the answer"),
    WALL_CLOCK(4627, "a lease also ends when the wall clock says so"),
    MAJORITY(12, "a lease needs more than half of the nodes"),
    ELECTORATE(58, "a node that joins is counted at once"),
    MEMBERS_ONLY(null, "the lease of a node that is no member is not confirmed"),
    TAKEOVER_HOLD(51, "children of a lost node start elsewhere only when its lease has ended"),
    LONGEST_LEASE(218, "the others wait for the longest lease that a node has"),
    PROMISE(null, "a node that has agreed to a takeover no longer confirms the lease of the lost node"),
    CLEARANCE(10, "a node that has lost sight of another creates and claims nothing before a quorum agrees"),
    COLLECT_QUORUM(
            null,
            "children of a lost node start elsewhere only when a quorum of nodes has said that it does not run them"),
    NO_LEASE_IN_A_MERGE(258, "a node has no lease while it is merged"),
    STOP_AT_MERGING(39, "in a merge, the side that joins the other one stops its children first"),
    MERGED_INCARNATION(258, "after a merge, the incarnation is greater than on both sides"),
    MERGED_TOMBSTONES(98, "what one side has removed stays removed"),
    MERGED_NEWEST(258, "a merge keeps what the side with the quorum has written"),
    LAST_QUORUM(38, "a node confirms no leases while so many nodes are missing that they could be a quorum without it"),
    MERGED_START(
            null, "when both sides of a split start a child and one start fails, the child of the other side stays"),
    PROVEN_DEATH(null, "a node whose lock is free counts as stopped, and nobody waits for its lease"),
    LOCK_SEEN_HELD(null, "a free lock proves a death only if it was seen held before"),
    DIED_TOGETHER(null, "a dead node is not subtracted by one that it had left behind"),
    LEASES_OF_THE_DEAD(null, "dead nodes are subtracted only when the leases that they have confirmed are over"),
    FIRST_MAJORITY(null, "a new cluster forms only with a majority of the listed members"),
    COMPARE_AND_SET(64, "a record changes only if it still has the revision that the writer has read"),
    SAME_INCARNATION(
            9289, "a child is claimed only if its record still has the incarnation that was found to have ended"),
    HOST_ALIVE(9289, "a child is claimed only when its host is not a member any more"),
    STILL_TOGETHER(null, "a claim decided before a split is not written after it"),
    ONCE_ON_A_NODE(null, "an instance that has left a node does not start there again"),
    REMOVE_WHEN_GONE(null, "a record is not removed while its instance still exists on this node"),
    LAPSE(null, "children that wait for a new lease continue when it comes"),
    BEFORE_IT_CAME(null, "a new node also waits for leases that were confirmed before it joined"),
    REFUSES_NEW(null, "a node that leaves refuses a child whose start was still being saved"),
    MEMBER_RUNS(81, "the lease ends with the Hazelcast member"),
    CONFIRMATION(612, "a change counts only when a quorum has confirmed the lease after it"),
    CHECKPOINT_BACKUPS(1130, "a checkpoint counts only when the backups have it"),
    CLUSTER_TIME(36, "records use the time of the cluster, not that of the machine"),
    AWAITS_THREAD(302, "a child that ignores its interruption starts elsewhere only when its thread has ended"),
    FOREIGN_MEMBERS(7, "a member without a supervisor is not counted"),
    TAKEN_NAMES(428, "the name of a running child stays taken when its record is missing"),
    REMINDERS_WITH_STATE(null, "the reminders of a turn are saved in one write with its state"),
    RECEIPTS_WITH_STATE(null, "the receipt of a call is saved in one write with its state"),
    END_OF_RUN_WITH_STATE(null, "the end of a run is saved in one write with its state"),
    CRASH_TAKES_BACK(null, "a durable child saves nothing of a turn that has crashed"),
    COMMIT_BEFORE_ANSWER(null, "an answer leaves only when its turn is confirmed"),
    END_BEFORE_ANSWER(null, "the last answer leaves only when the termination is confirmed"),
    RECEIPTS_IN_TOMBSTONE(null, "a termination saves the receipts of the last turn"),
    RECEIPTS_RESTORED(null, "an instance begins with the receipts in its record"),
    BEAT_IN_TERM(Mode.ROWS, null, "a beat counts only in the term and with the list that the node knows"),
    ONE_CHANGE(Mode.ROWS, null, "of two changes of the same list, only one is written"),
    ALL_AGREE(Mode.ROWS, null, "without the database, a lease needs all listed nodes, not a majority"),
    NO_WHILE_DROPPING(Mode.ROWS, null, "a node says no to the nodes that its proposal leaves out"),
    NEWCOMERS_NAMED(Mode.ROWS, null, "the nodes that a proposal adds must say yes too"),
    TOLERANCE_ENDS(Mode.ROWS, null, "the nodes stop when none has beaten within the tolerance"),
    WAIT_AFTER_DROP(Mode.ROWS, null, "after a node was dropped, nothing starts until its lease has ended"),
    WAIT_PASSED_ON(Mode.ROWS, null, "a change passes on the wait of its author"),
    STANDBY_WAITS(Mode.ROWS, null, "a standby waits for the whole tolerance"),
    SUCCESSOR_OF_DEAD(Mode.ROWS, null, "a successor waits less only if a listed node has ended"),
    INCARNATION_OF_TERM(Mode.ROWS, null, "the incarnations of a term are above those of all earlier terms"),
    AGREED_CHECKPOINT(Mode.ROWS, null, "a checkpoint counts only when all listed nodes have agreed after it"),

    TAKE_AS_READ(Mode.ROWS, null, "a take changes only a row that is as it was read"),
    TAKE_LEAPS(Mode.ROWS, null, "a take raises the revision above all that a host can still write"),
    TAKE_IN_TERM(Mode.ROWS, null, "a take needs a listed node, and the term in which the host was gone"),
    ENTRY_COVERS(Mode.ROWS, 1, "a take does not continue from an entry that is behind its row"),
    ENTRY_AHEAD(Mode.ROWS, null, "a take continues from an entry that is ahead of its row"),
    WAIT_FOR_HOST(Mode.ROWS, null, "a child with a host is taken only when that cannot run it any more"),
    TAKE_STAYS_LISTED(Mode.ROWS, null, "a node starts no child if it has been outside the list since it sent the take"),
    SAVE_COVERS(Mode.ROWS, null, "a host replaces only a row that its record covers"),
    SAVE_NEVER_INSERTS(Mode.ROWS, null, "a host's save does not create a row"),
    ROW_CONFIRMS(Mode.ROWS, null, "only a changed row confirms a save"),
    MAP_IS_A_HINT(Mode.ROWS, 6, "the row is read before a name counts as free or taken"),
    EVICT_SAVED(Mode.ROWS, null, "an entry leaves the map only when its row has it"),
    POLL(Mode.ROWS, 16, "sleeping children are loaded when they are due"),
    REPAIR(Mode.ROWS, null, "the map gets the rows of children that are awake"),
    RUN_ANNOUNCED(Mode.ROWS, null, "a job that may be taken at once begins a run only when its row says so"),
    REST_OF_TOLERANCE(Mode.ROWS, null, "a standby that takes the list early waits for the rest of the tolerance"),
    REMAINDER_PASSED_ON(Mode.ROWS, null, "a change passes on what is left of that wait"),
    EARLY_IF_PROMISED(Mode.ROWS, null, "only a child whose record has a promise is taken before the long one"),
    HOLD_OF_HOST(Mode.ROWS, null, "such a take waits for the lease of the host, which a later list may not have"),
    SHORT_LEASE_CHECK(Mode.ROWS, null, "the short lease is checked before each turn and start"),
    END_AFTER_LEASE(Mode.ROWS, null, "a short lease is deleted only when it has stood still for longer than it lasts"),
    END_AS_SEEN(Mode.ROWS, null, "a short lease is deleted only if it has not been renewed since it was read"),
    RENEWAL_NEVER_INSERTS(Mode.ROWS, null, "a renewal does not bring back a short lease that was deleted"),
    RESTORE_ENDS_LEASE(Mode.ROWS, null, "a process gives up its short lease when the database has gone back"),
    LISTENER_STOPS(Mode.ROWS, null, "a listener stops when its short lease is not renewed"),
    LISTENER_WAIT(Mode.ROWS, null, "the successor of a listener waits for that stop"),
    WISHES(Mode.ROWS, null, "a holder releases an entity that another process wishes for"),
    PLAIN_CALL_WAITS(Mode.ROWS, null, "a plain call waits for the host that it was sent to"),
    MEANT_FOR_CLAIM(Mode.ROWS, null, "a call that was sent to an earlier claim is returned"),
    BESIDE_NEW_NODES(Mode.ROWS, null, "a standby has no short lease beside a node of 0.7.0"),
    WAIT_FOR_STANDBYS(Mode.ROWS, null, "a node of 0.7.0 waits until the entities of standbys have stopped"),
    MISSED_TERM(Mode.ROWS, null, "a standby gives up a short lease that has lapsed while the list has changed"),
    COMMIT_OWNS_ROW(Mode.ROWS, null, "a transaction commits only if the row is as its host has confirmed it last"),
    UNKNOWN_ENDS_WRITES(Mode.ROWS, null, "after an unknown commit, the host writes nothing more"),
    SAVE_FOLLOWS_ROW(Mode.ROWS, null, "the save of a transactional child replaces no older row"),
    DURABLE_FOLLOWS_ROW(Mode.ROWS, null, "a durable child without transactions follows its row too");

    /** {@link TransactionRulesTest} has their scripts. */
    static final Set<Mitigation> OF_TRANSACTIONS =
            Set.of(COMMIT_OWNS_ROW, UNKNOWN_ENDS_WRITES, SAVE_FOLLOWS_ROW, DURABLE_FOLLOWS_ROW);

    final Mode mode;
    /**
     * A seed that fails without this rule; {@code .ci/seeds} searches new ones. Null when such seeds are rare: most of
     * these rules have a script in {@link ScriptedFaultsTest}, {@link MajorityRulesTest},
     * {@link RowRulesTest}, {@link ToleranceRulesTest}, {@link ShortLeaseRulesTest} or {@link TurnRulesTest}.
     */
    final @Nullable Integer seed;

    private final String meaning;

    Mitigation(@Nullable Integer seed, String meaning) {
        this(Mode.MAJORITY, seed, meaning);
    }

    Mitigation(Mode mode, @Nullable Integer seed, String meaning) {
        this.mode = mode;
        this.seed = seed;
        this.meaning = meaning;
    }

    /** The other rules that prevent the same failure. They are switched off together with this one. */
    Set<Mitigation> twins() {
        return switch (this) {
            case HOST_ALIVE -> Set.of(SAME_INCARNATION);
            case SAME_INCARNATION -> Set.of(HOST_ALIVE);
            default -> Set.of();
        };
    }

    Set<Mitigation> withTwins() {
        Set<Mitigation> all = EnumSet.of(this);
        all.addAll(twins());
        return all;
    }

    String meaning() {
        return meaning;
    }
}
