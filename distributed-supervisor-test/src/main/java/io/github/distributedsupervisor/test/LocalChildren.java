package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.exception.ChildDeclinedException;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.exception.UnknownChildTypeException;
import io.github.distributedsupervisor.internal.bridge.TypeKind;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StartIds;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The children of one supervisor during one test. Used by one thread at a time. */
final class LocalChildren {

    private static final Logger LOG = LogText.logger(LocalChildren.class);

    /** How long a job may need for the repetitions of one run. */
    private static final Duration LONGEST_RUN = Duration.ofMinutes(1);

    final ProbedWorld world;
    private final ChildTypes types;
    private final Runnable runLinked;
    private final Map<String, ProbedLife> lives = new LinkedHashMap<>();

    /** The children of the fixture that this test has not used yet. */
    private final Map<String, ChildRecord> stored = new LinkedHashMap<>();

    final EntityRestores restores;

    LocalChildren(ProbedWorld world, ChildTypes types, List<ChildRecord> fixture, Runnable runLinked) {
        this.runLinked = runLinked;
        fixture.forEach(record -> stored.put(record.name(), record));
        this.restores = new EntityRestores(types);
        this.world = world;
        this.types = types;
    }

    private Map<String, StoredSpec> declared() {
        return types.declaredChildren();
    }

    List<ProbedLife> all() {
        return List.copyOf(lives.values());
    }

    /** Unlike {@link #find}, this starts no child, and also returns one that has ended. */
    Optional<ProbedLife> known(String name) {
        return Optional.ofNullable(lives.get(name));
    }

    boolean isEmpty() {
        return lives.isEmpty() && stored.isEmpty();
    }

    /** Ends a child and forgets it with its receipts. Returns whether there was anything of it. */
    boolean erase(String name) {
        find(name).ifPresent(ProbedLife::end);
        ProbedLife life = lives.get(name);
        return life != null && life.erase();
    }

    /** A declared child starts when it is first asked for, because a slice may lack its beans. */
    Optional<ProbedLife> find(String name) {
        ChildRecord ofFixture = stored.remove(name);
        if (ofFixture != null) {
            add(ofFixture).takeOver();
        }
        StoredSpec spec = declared().get(name);
        if (spec != null && !lives.containsKey(name) && types.kindOf(spec.type()) != TypeKind.JOB) {
            start(spec);
        }
        return known(name).filter(life -> life.record().live());
    }

    /** Returns a child that {@link #find} has missed because it has ended. */
    Optional<ProbedLife> ended(String name) {
        return known(name).filter(life -> !life.record().live());
    }

    /** Starts the children of the fixture and the declared ones. */
    void startDeclared() {
        List.copyOf(stored.keySet()).forEach(this::find);
        for (String name : declared().keySet()) {
            try {
                find(name);
            } catch (ChildStartException | ChildDeclinedException e) {
                LOG.warn("the declared child '{}' does not run in this test: {}", name, e.getMessage());
            }
        }
    }

    Optional<ProbedLife> receiver(String name, boolean creates) {
        return find(name)
                .or(() -> Optional.ofNullable(creates ? types.onDemand(name) : null)
                        .map(this::startOnDemand));
    }

    ProbedLife startOnDemand(StoredSpec spec) {
        return start(spec, StartIds.onDemand(UUID.randomUUID()));
    }

    ProbedLife start(StoredSpec spec) {
        return start(spec, UUID.randomUUID());
    }

    ProbedLife start(StoredSpec spec, UUID startId) {
        if (!types.knows(spec.type())) {
            throw new UnknownChildTypeException(
                    spec.type(),
                    "the context of this test has no child type '" + spec.type() + "', but only " + types.known());
        }
        ProbedLife earlier = lives.get(spec.name());
        if (earlier != null
                && !earlier.thread.isRunning()
                && earlier.record().spec().type().equals(spec.type())) {
            earlier.beginAgain(spec, startId);
            return earlier;
        }
        ProbedLife life = add(ProbedLife.created(spec, null, startId, world.time()));
        life.begin();
        return life;
    }

    private ProbedLife add(ChildRecord record) {
        StoredSpec spec = record.spec();
        ProbedLife life = new ProbedLife(
                world,
                record,
                types::makerOf,
                types.classOf(spec.type()).orElse(Child.class),
                types.onDemand(spec.name()));
        lives.put(spec.name(), life);
        return life;
    }

    /** Runs what is due within some time. */
    void pass(Duration duration) {
        runAll();
        long end = world.time().epochMillis() + duration.toMillis();
        world.agenda().dueUntil(end).forEach(restores::beforeTurn);
        world.time().pass(duration, this::runAll);
    }

    private void runAll() {
        do {
            world.agenda().busy().forEach(ProbedLife::settle);
            runLinked.run();
        } while (world.agenda().busy().stream().anyMatch(life -> life.thread.canRun()));
    }

    /** The next times at which a timer is due, or a child may sleep or expire. The first may be in the past. */
    LongStream deadlines() {
        return LongStream.of(
                world.time().nextMillis(),
                world.agenda().nextSweepAfter(world.time().epochMillis()));
    }

    Set<String> jobs() {
        return declared().values().stream()
                .filter(spec -> types.kindOf(spec.type()) == TypeKind.JOB)
                .map(StoredSpec::name)
                .collect(Collectors.toSet());
    }

    /** The job exists only for this run. */
    void runJob(String name) {
        pass(Duration.ofMillis(1)); // so that each run has its own time
        ProbedLife job = start(Objects.requireNonNull(declared().get(name)).paused(true));
        try {
            pass(Duration.ZERO);
            Set<String> schedules = RunPlanner.reminders(job.record().spec()).keySet();
            String first = schedules.stream()
                    .sorted()
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("'" + name + "' has no @Scheduled method"));
            Map<String, @Nullable Long> onlyNow = new HashMap<>();
            schedules.forEach(each -> onlyNow.put(each, null));
            onlyNow.put(first, world.time().epochMillis());
            job.host.changeRuns(
                    Objects.requireNonNull(job.host.find(name)),
                    spec -> RunPlanner.remind(spec, onlyNow).paused(false),
                    () -> {},
                    () -> {});
            awaitRun(job);
        } finally {
            job.end();
        }
    }

    private void awaitRun(ProbedLife job) {
        for (long waited = 0; waited < LONGEST_RUN.toMillis(); waited++) {
            pass(Duration.ofMillis(Math.min(1, waited)));
            for (StoredSpec.PlannedRun run : job.record().spec().runs()) {
                StoredSpec.PastRun last = run.last();
                if (last != null && last.failure() != null) {
                    throw new AssertionError("the job '" + job.name() + "' has failed: " + last.failure());
                } else if (last != null) {
                    return;
                }
            }
        }
        throw new AssertionError(
                "the job '" + job.name() + "' is still being retried after a minute", job.host.failure);
    }

    /** Stops the children as for a move, and returns all records. */
    List<ChildRecord> handOver() {
        all().forEach(ProbedLife::release);
        return Stream.concat(stored.values().stream(), all().stream().map(ProbedLife::record))
                .toList();
    }

    void stopAll() {
        for (ProbedLife life : all()) {
            life.host.all().forEach(life.host.stops()::stopForShutdown);
            life.thread.runAll();
            life.host.close();
        }
    }
}
