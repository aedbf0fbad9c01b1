package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import io.github.distributedsupervisor.internal.calls.content.OnceMethod;
import io.github.distributedsupervisor.internal.calls.content.ValueHash;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import io.github.distributedsupervisor.internal.turn.state.Receipts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks the turns of the {@link Account}. It knows each turn that any instance has taken, and the one before it. So the
 * turns of one <em>life</em>, from the creation of the child to its termination or expiry, form a tree.
 *
 * <p>One child, the {@code Account}, takes the real turns in each mode. It starts on
 * demand, sleeps and expires. Its callers send bursts of calls with request keys, and repeat each until it is answered,
 * and some again much later. A call sets or cancels a reminder, or terminates the account. Calls and reminders
 * sometimes crash after their changes.
 *
 * <p>The state of the account is the number of its last turn. {@code TurnReferee} knows each turn and the one before
 * it, and checks:
 *
 * <ul>
 *   <li>When an instance begins, and at the end: State, reminder and receipts belong to one turn, which has not crashed. It
 *       follows all answered turns, and has their receipts. No answered termination is undone. The receipts are those in the
 *       record and those in rows.
 *   <li>When a turn begins: It sees the reminder as the turn before has left it. Its key has not taken effect before, also
 *       not before a termination or expiry. A reminder runs only if it is set.
 *   <li>When an answer leaves: Its turn has not crashed, and agrees with all other answered turns. A key has one answer.
 * </ul>
 *
 * <p>Answers may be lost only where checkpoints may, so never in the database mode. That a turn is saved wholly or not
 * at all is checked without exception. A receipt may be missing once the time of the cluster has passed its ten
 * minutes, which happens when that time leaps.
 *
 * <p>In the mode {@code ROWS}, each node that has an instance reads it several times a second. A read must show all turns that were
 * answered before it was sent.
 */
final class TurnReferee {

    private static final Map<Integer, Receipts.Id> IDS = new ConcurrentHashMap<>();

    private final Simulation simulation;
    private final List<Turn> turns = new ArrayList<>();

    /** By key, the earliest time at which its receipt may expire. */
    private final Map<Integer, Long> keptUntil = new HashMap<>();

    /** The keys of all answered turns, and of the turns before those. */
    private final BitSet answeredKeys = new BitSet();

    private final Map<Integer, Turn> answers = new HashMap<>();
    private @Nullable Turn lastAnswered;
    private int reads;

    /** What the child is like after a turn. */
    static final class Turn {
        final long number;

        /** When its reminder is due; null without one. */
        @Nullable
        Long due;

        boolean crashed;

        final @Nullable Turn before;
        private final long life;
        private final BitSet keys;
        private boolean closes;

        /** Whether this turn or one that follows it may have been the last of its life. */
        private boolean mayHaveEnded;

        private Turn(long number, @Nullable Turn before, BitSet keys) {
            this.number = number;
            this.before = before;
            this.life = before == null ? number : before.life;
            this.due = before == null ? null : before.due;
            this.keys = keys;
        }

        /** Empty for the run of a reminder. */
        BitSet ownKey() {
            BitSet own = (BitSet) keys.clone();
            own.andNot(Objects.requireNonNull(before).keys);
            return own;
        }

        void closes() {
            closes = true;
            mayEnd();
        }

        boolean isLastOfLife() {
            return closes;
        }

        /** Only a child without a reminder expires. */
        void sleeps() {
            if (due == null) {
                mayEnd();
            }
        }

        private void mayEnd() {
            for (Turn each = this; each != null; each = each.before) {
                each.mayHaveEnded = true;
            }
        }

        /** Whether it is that turn, comes from it, or belongs to a life that has rightly replaced it. */
        private boolean follows(Turn earlier) {
            if (life != earlier.life) {
                return life > earlier.life && earlier.mayHaveEnded;
            }
            Turn each = this;
            while (each != null && each.number > earlier.number) {
                each = each.before;
            }
            return earlier.equals(each);
        }

        @Override
        public String toString() {
            return "turn " + number + (before == null ? "" : " after " + before.number) + " (life " + life + ", keys "
                    + keys + ", reminder " + due + (closes ? ", closes" : "") + (crashed ? ", crashes" : "") + ")";
        }
    }

    TurnReferee(Simulation simulation) {
        this.simulation = simulation;
    }

    Turn turn(long number) {
        return turns.get((int) number);
    }

    /** How many keys have got an answer. */
    int answers() {
        return answers.size();
    }

    private Turn add(@Nullable Turn before, BitSet keys) {
        Turn turn = new Turn(turns.size(), before, keys);
        turns.add(turn);
        return turn;
    }

    /** Checks what an instance begins with, and returns the turn that it continues. */
    Turn begins(Object who, byte @Nullable [] saved, Map<String, Long> reminders) {
        BitSet inRecord = keysIn(saved);
        BitSet inRows = keysInRows();
        BitSet receipts = (BitSet) inRecord.clone();
        receipts.or(inRows);
        byte[] state = Receipts.stateIn(saved);
        Turn turn = state == null ? add(null, receipts) : turn(numberIn(state));
        simulation.trace(who, "continues", turn);
        Supplier<String> found = () -> who + " has " + turn + ", receipts " + inRecord + " in the record and " + inRows
                + " in rows, and reminders " + reminders;
        check(!turn.crashed, "a turn that crashed was saved", found);
        check(
                Objects.equals(turn.due, reminders.get(Account.REMINDER)),
                "the state and the reminders are of different turns",
                found);
        check(
                hasAll(receipts, turn.keys) && receipts.stream().allMatch(turn.keys::get),
                "the state and the receipts are of different turns",
                found);
        if (!mayHaveLostAnswers()) {
            checkFollows(turn, lastAnswered);
            check(hasAll(receipts, answeredKeys), "the receipt of an answered call was lost", found);
        }
        return turn;
    }

    /** Null when there is no state. */
    @Nullable
    Turn turnIn(byte @Nullable [] saved) {
        byte[] state = Receipts.stateIn(saved);
        return state == null ? null : turn(numberIn(state));
    }

    private static long numberIn(byte[] state) {
        return (Long) Account.CODEC.decode(Arrays.copyOfRange(state, Integer.BYTES, state.length));
    }

    /** Also finds receipts that have expired. */
    private BitSet keysIn(byte @Nullable [] saved) {
        Receipts receipts = Receipts.of(saved, 0);
        BitSet keys = new BitSet();
        for (int key : keptUntil.keySet()) {
            keys.set(key, receipts.find(IDS.computeIfAbsent(key, TurnReferee::idOf)) != null);
        }
        return keys;
    }

    private BitSet keysInRows() {
        BitSet keys = new BitSet();
        if (simulation.database != null) {
            for (int key : keptUntil.keySet()) {
                UUID hash = IDS.computeIfAbsent(key, TurnReferee::idOf).source();
                keys.set(key, simulation.database.receipts.containsKey(new StoredReceipt.Key(Account.NAME, hash)));
            }
        }
        return keys;
    }

    private static Receipts.Id idOf(int key) {
        return Receipts.Id.ofKey(new ValueHash(Account.CODEC).ofKey(String.valueOf(key)));
    }

    private boolean hasAll(BitSet receipts, BitSet keys) {
        return keys.stream().allMatch(key -> receipts.get(key) || mayHaveExpired(key));
    }

    /** The time of the cluster leaps when a node that is ahead has begun alone. */
    boolean mayHaveExpired(int key) {
        return simulation.nodes().stream().anyMatch(node -> node.time().epochMillis() >= keptUntil.get(key));
    }

    /** As for checkpoints. In the database mode, the answers of a durable child wait until its change is stored. */
    private boolean mayHaveLostAnswers() {
        return simulation.table.wentBack()
                || (simulation.mode != Mode.ROWS && simulation.referee.hasLostAllCopies(Account.NAME));
    }

    private void checkFollows(Turn later, @Nullable Turn answered) {
        if (answered != null) {
            check(
                    later.follows(answered),
                    answered.closes ? "an answered termination was undone" : "an answered call was lost",
                    () -> later + " does not follow " + answered);
        }
    }

    /**
     * Called when the code of the child begins a turn.
     *
     * @param requestKey null for the run of a reminder
     * @param seen when the reminder is due, as the context tells it
     */
    Turn takes(SimulatedProcess process, Turn before, @Nullable String requestKey, @Nullable Long seen) {
        check(
                !before.closes && !before.crashed && Objects.equals(seen, before.due),
                "a turn does not see what the one before it has left",
                () -> process + " sees the reminder " + seen + " after " + before);
        Turn turn = add(before, (BitSet) before.keys.clone());
        if (requestKey != null) {
            int key = Integer.parseInt(requestKey);
            // the turn of a replaced instance has no effect, as the table and the answers show
            boolean again = before.keys.get(key)
                    || (answeredKeys.get(key) && !mayHaveLostAnswers() && !simulation.transactional);
            check(
                    !again || mayHaveExpired(key),
                    "a key takes effect twice",
                    () -> process + " runs " + key + " after " + before);
            turn.keys.set(key);
            keptUntil.merge(key, process.node().time().epochMillis() + OnceMethod.SHORTEST.toMillis(), Math::min);
        }
        return turn;
    }

    void reminded(SimulatedProcess process, Turn before, long due) {
        check(
                Objects.equals(before.due, due),
                "a reminder runs that is not set",
                () -> process + " for " + due + " after " + before);
    }

    /** Called when an answer leaves its node, whether or not it arrives. */
    void answered(int key, long number) {
        Turn turn = turn(number);
        simulation.trace("key", key, "is answered by", turn);
        check(!turn.crashed, "a turn that crashed was answered", turn::toString);
        Turn first = answers.putIfAbsent(key, turn);
        check(
                mayHaveLostAnswers() || first == null || first.equals(turn) || mayHaveExpired(key),
                "a key has two answers",
                () -> first + " and " + turn);
        shown(turn);
    }

    /** Called when a read is sent. The result gets its answer when that leaves its node. */
    LongConsumer reads() {
        Turn known = lastAnswered;
        return number -> {
            Turn turn = turn(number);
            simulation.trace("a read is answered by", turn);
            reads++;
            check(!turn.crashed, "a turn that crashed was read", turn::toString);
            check(
                    known == null || mayHaveLostAnswers() || turn.follows(known),
                    "a read is outdated",
                    () -> "it shows " + turn + ", but was sent after the answer of " + known);
            shown(turn);
        };
    }

    int answeredReads() {
        return reads;
    }

    private void shown(Turn turn) {
        boolean newest = lastAnswered == null || turn.number > lastAnswered.number;
        if (!mayHaveLostAnswers()) {
            checkFollows(newest ? turn : lastAnswered, newest ? lastAnswered : turn);
        }
        answeredKeys.or(turn.keys);
        lastAnswered = newest ? turn : lastAnswered;
    }

    /** Checks the last record like the beginning of a further instance. */
    void endsWith(@Nullable ChildRecord record) {
        begins(
                "the last record",
                record == null ? null : record.state(),
                record == null ? Map.of() : RunPlanner.reminders(record.spec()));
    }

    private void check(boolean holds, String promise, Supplier<String> details) {
        simulation.referee.check(holds, () -> promise + ": " + details.get());
    }
}
