package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.cluster.Authority;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a cluster with random faults, on one thread and with a simulated clock. The same seed gives the same run.
 * With a negative seed, messages are late ten times as often.
 */
final class Simulation {

    /** From these last three digits of the seed on, a failover is done in slices. */
    static final int AS_IF_LARGE = 850;

    static final Duration LEASE = Duration.ofSeconds(2);
    static final Duration LONGEST_LEASE = LEASE.multipliedBy(2);

    static final long SWEEP = 2_000;
    static final long STABLE_AFTER = 1_000;
    static final int MAX_MOVES = 4;
    static final int PARTITIONS = 6;
    static final int FIRST_NODES = 3;
    private static final int CROWD = 250;
    private static final long START = 1_000_000;
    private static final long FAULTS_UNTIL = 20_000;
    private static final long LONGEST_MESSAGE = 4_000;
    private static final int LONGEST_DELAY = 1 << 11;
    /** How long a child waits at most because it may have killed its node, and until it runs then. */
    private static final long SUSPECTS_WAIT = 25_000;

    private static final long PATIENCE = 60_000;
    /** How often the wait for rest may begin again because a member was lost. */
    private static final int MOST_ROUNDS = 20;
    /** More steps in one millisecond are an endless loop. */
    private static final int MOST_STEPS = 100_000;

    private static final int TRACED = Integer.getInteger("simulation.traced", 200);
    private static final Pattern ID = Pattern.compile("000000(\\w\\w)-0000-000(\\w)-0000-000000000000");

    /** A broken promise. */
    static final class Violation extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Violation(String message) {
            super(message, null, false, false);
        }
    }

    private static final class Event {
        final Runnable action;

        @Nullable
        Event next;

        Event(Runnable action) {
            this.action = action;
        }
    }

    final Mode mode;
    /** Null in the other modes. */
    final @Nullable SimulatedDatabase database;
    /** Whether the outage tolerance is endless. */
    final boolean forever;
    /** Over how many machines the processes are spread in turn; 0 when none can see the lock file of another. */
    int machines;
    /** False for a folder in which the lock of one process does not reach the others. */
    boolean locksWork = true;
    /** How many members each node has in its list. */
    int listed = 1;
    /** Whether the nodes have a list of the first members. */
    final boolean hasList;

    private final int randomMachines;

    final DatabaseFaults databaseFaults = new DatabaseFaults(this);

    /** Whether the account is transactional. */
    final boolean transactional;

    /** Whether the account has {@code fastFailover} on most nodes, and is also read. */
    final boolean fastFailover;

    final SimulatedTable table = new SimulatedTable(this);

    /** What a script wants to become of the next commits. */
    final Deque<SimulatedTransactions.Fate> nextCommits = new ArrayDeque<>();

    /** Null unless a test sets it, before the first node. Only a transactional account can receive them. */
    @Nullable
    SimulatedMessages messages;

    /** Null unless a test sets it, before the first node. */
    @Nullable
    SimulatedPresence presence;

    final Scenario scenario;
    final List<String> names;
    /** How long each run of the job takes; 0 for a random time. */
    long scriptedRunMillis;
    /** Whether {@code onStop} takes no time. */
    boolean stopsAtOnce;

    /** How long a call of the store takes at most, at the moment. */
    long storeMillis = 10;

    /** New nodes get these leases in turn, as in a rolling restart that changes the setting. */
    List<Duration> leases = List.of(LEASE, LONGEST_LEASE, LEASE.dividedBy(2));

    /** The same for the outage tolerances, in leases. */
    List<Integer> toleratedLeases = List.of(6);

    final Random random;
    final SimulatedNetwork network;
    final SimulatedGrid grid;
    final Referee referee;
    final SimulatedFaults faults = new SimulatedFaults(this);
    final AccountCallers callers = new AccountCallers(this);
    final SimulatedBuilds builds = new SimulatedBuilds(this);
    final Unrest unrest = new Unrest(this);
    final boolean eventsSuppressed;
    final boolean slow;
    /** Whether children have no schedules. Then no runs are written to the records. */
    final boolean idle;

    private final Set<Mitigation> off;
    private final boolean traced;
    private final Deque<String> trace = new ArrayDeque<>();
    /** The first and the last action of each of the next milliseconds. */
    private final Event[] first = new Event[LONGEST_DELAY];

    private final Event[] last = new Event[LONGEST_DELAY];

    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final Map<String, Integer> crashes = new TreeMap<>();
    private long now = START;
    private int steps;
    private long versions;
    boolean asIfLarge;

    /** Whether the applications become ready some time after their nodes have joined. */
    final boolean warmsUp;

    private boolean calm;
    private Violation broken;

    /** @param off the rules that are switched off */
    Simulation(long seed, Set<Mitigation> off, boolean traced) {
        this(Mode.MAJORITY, seed, off, traced);
    }

    Simulation(Mode mode, long seed, Set<Mitigation> off, boolean traced) {
        this.mode = mode;
        this.random = new Random(seed * 0x9E3779B97F4A7C15L + 1);
        this.slow = seed < 0;
        this.asIfLarge = Math.abs(seed) % 1_000 >= AS_IF_LARGE;
        this.warmsUp = off.isEmpty() && Math.abs(seed) % 300 >= 200;
        this.scenario = Scenario.of(seed);
        this.names = IntStream.range(0, scenario == Scenario.STAMPEDE ? CROWD : SimulatedClients.CHILDREN - 1)
                .mapToObj(i -> "child-" + i)
                .collect(Collectors.toCollection(ArrayList::new));
        names.add(SimulatedClients.CHILDREN - 1, Account.NAME);
        this.database = mode == Mode.ROWS ? new SimulatedDatabase(this) : null;
        this.forever = mode == Mode.ROWS && chance(10);

        boolean allRules = mode == Mode.MAJORITY && off.isEmpty();
        this.randomMachines = allRules ? (int) (Math.abs(seed) / 10 % 3) : 0;
        this.hasList = allRules && Math.abs(seed) / 30 % 2 == 1;
        this.idle = random.nextInt(4) == 0;
        this.off = off;
        this.transactional =
                mode == Mode.ROWS && Math.abs(seed) / 10 % 2 == 1 && Mitigation.OF_TRANSACTIONS.containsAll(off);
        this.fastFailover = mode == Mode.ROWS
                && Math.abs(seed) / 20 % 2 == 1
                && Set.of(Mitigation.READ_WRITES).containsAll(off);
        this.traced = traced;
        this.network = new SimulatedNetwork(this);
        this.grid = new SimulatedGrid(this);
        this.referee = new Referee(this);
        this.eventsSuppressed = random.nextInt(4) == 0;
    }

    static int partitionOf(String name) {
        return Math.floorMod(name.hashCode() * 31, PARTITIONS);
    }

    boolean uses(Mitigation mitigation) {
        return !off.contains(mitigation);
    }

    boolean usesAll() {
        return off.isEmpty();
    }

    List<String> trace() {
        return List.copyOf(trace);
    }

    void run() {
        int size = scenario.hasPoison() ? SimulatedFaults.MOST_NODES : FIRST_NODES + random.nextInt(3);
        machines = randomMachines;
        if (mode == Mode.ROWS && chance(25)) {
            toleratedLeases = Stream.generate(() -> chance(50) || random.nextInt(2) == 1 ? 6 : 3)
                    .limit(5)
                    .toList();
        }
        if ((mode != Mode.MAJORITY || machines == 1) && !scenario.hasPoison() && chance(50)) {
            size = 2;
        }
        listed = hasList ? size : 1;
        for (int i = 0; i < size; i++) {
            grid.join(newNode());
        }
        new SimulatedClients(this).begin(FAULTS_UNTIL);
        if (messages != null) {
            messages.sendAtRandom(FAULTS_UNTIL);
        }
        if (presence != null) {
            presence.actAtRandom(FAULTS_UNTIL);
        }
        faults.begin(FAULTS_UNTIL);
        if (database != null) {
            databaseFaults.begin(FAULTS_UNTIL);
        }
        runUntil(now + FAULTS_UNTIL);
        calmDown();
        faults.end();
        runUntil(now + LONGEST_MESSAGE);
        settle(Authority.holdOf(LONGEST_LEASE).toMillis()
                + STABLE_AFTER
                + 3 * SWEEP); // the lease of a lost node must end first
        long longer = Math.max(scenario.slowestRepairMillis, referee.hasSuspects(grid.only()) ? SUSPECTS_WAIT : 0);
        if (asIfLarge && scenario == Scenario.CLEARED_MAP) {
            longer *= 2 * PARTITIONS; // the cursor finds it, and takes one partition at a time
        }
        if (mode == Mode.ROWS) {
            longer = Math.max(longer, 20 * SWEEP); // only the regular repair finds a take that has committed late
        }

        awaitAccount(longer);
        if (referee.problem(grid.only()) != null) {
            settle(longer);
        }
        // children with rare schedules still wake and fall asleep, and are counted a sweep later
        for (long waited = 0;
                mode == Mode.ROWS && waited < SimulatedClients.RARELY && referee.problem(grid.only()) != null;
                waited += 100) {
            runFor(100);
        }
        String problem = referee.problem(grid.only());
        referee.check(problem == null, () -> problem);
        referee.turns.endsWith(referee.recordOf(Account.NAME, grid.only()));
        awaitRest();
    }

    private void awaitRest() {
        long patience = now + PATIENCE;
        while (unrest.problem() != null && now < patience) {
            runFor(330); // out of step with the schedules, whose runs may lie across the edge of the window
        }
        String problem = unrest.problem();
        referee.check(problem == null, () -> "the requests and writes never came to rest: " + problem);
    }

    /** Runs until its calls are answered, its reminder has run, and it has expired. */
    private void awaitAccount(long slowestRepair) {
        long patience = now + PATIENCE + slowestRepair;
        while (referee.workOfAccount(grid.only()) != null && now < patience) {
            runFor(500);
            awaitQuiet();
        }
        String work = referee.workOfAccount(grid.only());
        referee.check(work == null, () -> "the account never came to rest: " + work);
    }

    /** Runs until no member was lost for some time. */
    private void settle(long millis) {
        int losses;
        int rounds = 0;
        do {
            referee.check(++rounds <= MOST_ROUNDS, () -> "the members never came to rest: they lose each other");
            awaitQuiet();
            losses = referee.losses();
            runUntil(now + millis);
        } while (referee.losses() > losses);
    }

    private void awaitQuiet() {
        long patience = now + PATIENCE;
        while (!quiet() && now < patience) {
            runUntil(now + 100);
        }
        referee.check(quiet(), () -> "the members never came to rest");
    }

    private boolean quiet() {
        return grid.quiet()
                && !grid.only().members().stream().allMatch(SimulatedNode::foreign)
                && grid.only().members().stream().allMatch(member -> member.isActive() || member.foreign());
    }

    void runUntil(long end) {
        while (true) {
            runThisMillisecond();
            if (now == end) {
                return;
            }
            now++;
            steps = 0;
        }
    }

    private void runThisMillisecond() {
        int at = (int) (now % LONGEST_DELAY);
        while (first[at] != null) {
            Event event = first[at];
            first[at] = event.next;
            countStep();
            event.action.run();
            if (broken != null) {
                throw broken;
            }
        }
    }

    void countStep() {
        referee.check(++steps <= MOST_STEPS, () -> "the nodes never came to rest: time stands still");
    }

    // ---- processes

    SimulatedNode newNode() {
        return newNode(skew());
    }

    SimulatedNode newNode(long skew) {
        SimulatedClock clock = new SimulatedClock(this, skew, between(-5, 5));
        SimulatedNode node = new SimulatedNode(nodes.size(), this, clock);
        nodes.add(node);
        return node;
    }

    /** Returns a random error of a wall clock, in milliseconds. */
    long skew() {
        return between(-3_600_000, 3_600_000);
    }

    /** The processes with a supervisor, also those that have ended. */
    List<SimulatedNode> nodes() {
        List<SimulatedNode> own = new ArrayList<>(nodes);
        own.removeIf(SimulatedNode::foreign);
        return own;
    }

    /** Returns a random node that is awake, or null. */
    @Nullable
    SimulatedNode anyNode() {
        List<SimulatedNode> awake = nodes();
        awake.removeIf(node -> !node.awake());
        return awake.isEmpty() ? null : awake.get(random.nextInt(awake.size()));
    }

    /** Returns the running node with this member id, or null. */
    SimulatedNode nodeOf(String id) {
        for (SimulatedNode node : nodes) {
            if (node.id().equals(id)) {
                return node.running() ? node : null;
            }
        }
        return null;
    }

    /** Ends a process together with its children. */
    void end(SimulatedNode node, long noticed) {
        endMember(node, noticed);
        node.end();
        referee.gone(node);
    }

    /** Ends only the Hazelcast member of a process. */
    void endMember(SimulatedNode node, long noticed) {
        if (!node.over()) {
            node.endMember();
            grid.gone(node, noticed);
        }
    }

    // ---- time and chance

    long now() {
        return now;
    }

    void runFor(long millis) {
        runUntil(now() + millis);
    }

    /** Runs until the first millisecond after which the condition holds. */
    void await(BooleanSupplier condition) {
        long patience = now + PATIENCE;
        while (!condition.getAsBoolean()) {
            referee.check(now < patience, () -> "the awaited situation never came");
            runFor(1);
        }
    }

    long elapsed() {
        return now - START;
    }

    long nextVersion() {
        return ++versions;
    }

    void after(long delay, Runnable action) {
        long step = Math.min(delay, LONGEST_DELAY - 1);
        Event event = new Event(step == delay ? action : () -> after(delay - step, action));
        int at = (int) ((now + step) % LONGEST_DELAY);
        if (first[at] == null) {
            first[at] = event;
        } else {
            last[at].next = event;
        }
        last[at] = event;
    }

    long between(long low, long high) {
        return low + random.nextInt((int) (high - low + 1));
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    /** Ends the random faults. */
    void calmDown() {
        calm = true;
    }

    /** Whether no more faults happen. */
    boolean calm() {
        return calm;
    }

    /** Decides whether a child crashes: three times at most, so that none waits for its restart at the end. */
    boolean crashes(String name, int percent) {
        return !calm && chance(percent) && crashes.merge(name, 1, Integer::sum) <= 3;
    }

    boolean hasCrashed(String name) {
        return crashes.containsKey(name);
    }

    /** Decides whether a temporary child has finished its work. */
    boolean finishes(String name) {
        return !calm && name.equals(SimulatedClients.JOB) && chance(20);
    }

    /** Fails the simulation, even if the caller catches the exception. */
    void broken(String promise) {
        broken = new Violation(shorten(promise) + " at " + elapsed() + " ms");
        throw broken;
    }

    /** Replaces member ids by short names. For example, {@code b2} is the second id of the process {@code b}. */
    private String shorten(CharSequence text) {
        return ID.matcher(text)
                .replaceAll(id ->
                        nodes.get(Integer.parseInt(id.group(1), 16) - 1).process() + id.group(2));
    }

    void trace(Object... what) {
        if (!traced) {
            return;
        }
        StringBuilder line = new StringBuilder().append(elapsed());
        for (Object each : what) {
            line.append(' ').append(each);
        }
        trace.add(shorten(line));
        if (trace.size() > TRACED) {
            trace.remove();
        }
    }
}
