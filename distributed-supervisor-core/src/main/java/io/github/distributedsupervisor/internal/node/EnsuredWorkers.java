package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.bridge.ThreadTransaction;
import io.github.distributedsupervisor.internal.bridge.TransactionOfTest;
import io.github.distributedsupervisor.internal.bridge.TypeKind;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.placement.SameArguments;
import io.github.distributedsupervisor.internal.placement.decisions.SpecChanges;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.SpecNotes;
import io.github.distributedsupervisor.internal.records.StartIds;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Makes workers match specs, on a node and in the test kit. Runs on the thread of the caller.
 *
 * <p>Suppose that two nodes read a table at once, and the slower one has not seen a new row. It must not terminate the worker that
 * the other has created for that row. So a <i>pass</i> changes only a worker whose record the pass before has seen too, which was
 * before this one read the rows, and the change applies only to that record. Passes follow until one finds nothing to do. So the
 * node that makes the last change also checks it against the latest rows.
 */
public record EnsuredWorkers(Records records, TenantScope scope, ThreadTransaction transaction) {

    private static final Logger LOG = LogText.logger(EnsuredWorkers.class);

    /** A change takes three passes: to find it, to make it, and to check it. */
    private static final int MOST_PASSES = 12;

    private static final int AT_ONCE = 32;

    /** The records of children. Each change completes with false if the record is no longer the one that was seen. */
    public interface Records {

        /** The stored names that the current thread may list. Some may be missing. */
        List<String> namesWith(String prefix);

        /** Leaves out those that do not exist. */
        List<ChildRecord> read(List<String> names);

        /** Whether another build of the application runs the child, whose code may make other specs of the same rows. */
        default boolean isOfOtherBuild(ChildRecord seen) {
            return false;
        }

        CompletableFuture<Boolean> create(ChildSpec spec);

        CompletableFuture<Boolean> update(ChildRecord seen, StoredSpec wanted);

        CompletableFuture<Boolean> terminate(ChildRecord seen);
    }

    /**
     * What a worker needs.
     *
     * @param seen identifies the record that it applies to
     * @param goal identifies its result
     */
    private record Change(String name, String seen, String goal, Supplier<CompletableFuture<Boolean>> action) {

        boolean hasRecordOf(@Nullable Change other) {
            return other != null && seen.equals(other.seen);
        }
    }

    /** See {@code DistributedSupervisor.ensure}. Returns the name. */
    public String ensure(ChildSpec spec) {
        String name = nameOf(spec);
        CurrentChild.requireNoTransaction(name, false);
        for (int pass = 0; pass < MOST_PASSES; pass++) {
            Change change = changeFor(spec, read(List.of(name)).get(name));
            if (change == null || DefaultSupervisor.join(change.action().get())) {
                return name;
            }
        }
        throw new ChildUnavailableException(
                "child '" + name + "' has not got its spec, because others keep changing it; try again");
    }

    /** See {@code DistributedSupervisor.ensureAll}. */
    public void ensureAll(String prefix, Supplier<? extends Collection<ChildSpec>> specs) {
        if (prefix.isEmpty()) {
            throw new IllegalArgumentException("ensureAll needs a prefix, such as 'feed:', because it terminates all"
                    + " other workers whose names have it");
        }
        CurrentChild.requireNoTransaction(prefix, false);
        if (TransactionOfTest.ofApplication(transaction.writingTransaction()) != null
                || transaction.whenCompleted(outcome -> {})) {
            throw new IllegalStateException(
                    "ensureAll was called in a transaction, which sees other rows than the other"
                            + " nodes do. Call it after the transaction, or from a @Scheduled method without one");
        }
        Passes passes = new Passes(prefix, specs);
        Set<String> differing = passes.next();
        for (int pass = 1; pass < MOST_PASSES && !differing.isEmpty(); pass++) {
            differing = passes.next();
        }
        if (!differing.isEmpty()) {
            LOG.warn(
                    "the specs of {} workers, such as '{}', keep changing. The next ensureAll goes on. Make sure that the"
                            + " same row always gives the same arguments",
                    differing.size(),
                    differing.iterator().next());
        }
        passes.throwFailures();
    }

    private final class Passes {

        private static final int MOST_SUPPRESSED = 10;

        private final String prefix;
        private final Supplier<? extends Collection<ChildSpec>> specs;

        /** The goal that each worker was given last. One that ends by itself is not created again and again. */
        private final Map<String, String> reached = new HashMap<>();

        private final Map<String, RuntimeException> failures = new LinkedHashMap<>();
        private Map<String, Change> earlier = Map.of();

        /** Whether a name has lacked the prefix. It may be the wrong list then, so no worker is removed. */
        private boolean hasStrangers;

        Passes(String prefix, Supplier<? extends Collection<ChildSpec>> specs) {
            this.prefix = prefix;
            this.specs = specs;
        }

        /** Returns the workers that needed a change. */
        Set<String> next() {
            Map<String, Change> needed = compare(byName(specs.get()));
            List<Change> due = needed.values().stream()
                    .filter(change -> change.hasRecordOf(earlier.get(change.name())))
                    .toList();
            for (List<Change> some : portionsOf(due)) {
                Map<Change, CompletableFuture<Boolean>> begun = new LinkedHashMap<>();
                some.forEach(change -> attempt(
                        change.name(), () -> begun.put(change, change.action().get())));
                begun.forEach((change, done) -> attempt(change.name(), () -> {
                    if (DefaultSupervisor.join(done)) {
                        reached.put(change.name(), change.goal());
                    }
                }));
            }
            earlier = needed;
            return needed.keySet();
        }

        private Map<String, ChildSpec> byName(Collection<ChildSpec> all) {
            Map<String, ChildSpec> wanted = new LinkedHashMap<>();
            for (ChildSpec spec : all) {
                String name = nameOf(spec);
                attempt(name, () -> {
                    if (!EntityName.startsWith(name, prefix)) {
                        hasStrangers = true;
                        throw new IllegalArgumentException("the name '" + name + "' lacks the prefix '" + prefix
                                + "' of ensureAll, so its worker would never be removed");
                    }
                    if (wanted.put(name, spec) != null) {
                        throw new IllegalArgumentException("ensureAll has got two specs with the name '" + name + "'");
                    }
                });
            }
            return wanted;
        }

        private Map<String, Change> compare(Map<String, ChildSpec> wanted) {
            Set<String> names = new LinkedHashSet<>(hasStrangers ? List.of() : records.namesWith(prefix));
            names.addAll(wanted.keySet());
            names.removeAll(failures.keySet());
            Map<String, ChildRecord> present = read(List.copyOf(names));
            Map<String, Change> needed = new LinkedHashMap<>();
            names.forEach(name -> attempt(name, () -> {
                ChildSpec spec = wanted.get(name);
                ChildRecord seen = present.get(name);
                if (spec != null) {
                    scope.requireTenantOf(name, spec.type());
                }
                Change change = spec == null ? removalOf(seen) : changeFor(spec, seen);
                if (change != null
                        && !change.goal().equals(reached.get(name))
                        && (seen == null || !records.isOfOtherBuild(seen))) {
                    needed.put(name, change);
                }
            }));
            return needed;
        }

        private void attempt(String name, Runnable step) {
            try {
                step.run();
            } catch (RuntimeException e) {
                // each further worker would wait for the same timeout
                if (e instanceof ChildUnavailableException && failures.size() >= AT_ONCE) {
                    throw e;
                }
                failures.put(name, e);
            }
        }

        void throwFailures() {
            RuntimeException first = failures.values().stream().findFirst().orElse(null);
            if (first != null) {
                failures.values().stream()
                        .filter(other -> !other.equals(first))
                        .limit(MOST_SUPPRESSED)
                        .forEach(first::addSuppressed);
                throw first;
            }
        }
    }

    private static String nameOf(ChildSpec spec) {
        return spec.name()
                .orElseThrow(() -> new IllegalArgumentException("a spec needs a name to be ensured: " + spec));
    }

    private Map<String, ChildRecord> read(List<String> names) {
        Map<String, ChildRecord> present = new HashMap<>();
        for (List<String> some : portionsOf(names)) { // states can be large
            records.read(some).forEach(record -> present.put(record.name(), record.withoutState()));
        }
        return present;
    }

    private static <T> List<List<T>> portionsOf(List<T> all) {
        List<List<T>> portions = new ArrayList<>();
        for (int from = 0; from < all.size(); from += AT_ONCE) {
            portions.add(all.subList(from, Math.min(from + AT_ONCE, all.size())));
        }
        return portions;
    }

    /** Null when the worker has the spec. */
    private @Nullable Change changeFor(ChildSpec spec, @Nullable ChildRecord seen) {
        String name = nameOf(spec);
        ChildTypes types = scope.types();
        if (!mayBeWorker(spec.type())
                || (seen != null && !mayBeWorker(seen.spec().type()))
                || TenantNames.hasTenant(name)
                || scope.separates(MessageTable.typeOf(name))) {
            throw new IllegalArgumentException("'" + EntityName.readable(name)
                    + "' is an entity, a job or a listener, or has" + " the name of one. Only a worker can be ensured");
        }
        StoredSpec wanted = types.stored(spec, name);
        String goal = Long.toString(SpecChanges.fingerprint(wanted));
        if (seen == null) {
            return new Change(name, "", goal, () -> records.create(spec));
        }
        byte[] arguments = seen.spec().arguments();
        boolean same = Arrays.equals(arguments, wanted.arguments())
                || new SameArguments(types.codec()).test(arguments, wanted.arguments());
        StoredSpec likened = same ? wanted.withArguments(arguments) : wanted;
        if (!seen.spec().notes().suspended()
                && SpecChanges.differences(seen.spec(), likened).isEmpty()) {
            scope.requireStart(scope.current(), new TenantScope.Address(name, null), spec.type());
            return null;
        }
        requireAccess(seen);
        return new Change(seen.name(), idOf(seen), goal, () -> records.update(seen, likened));
    }

    /** Null for a child that stays although it has no spec. */
    private @Nullable Change removalOf(@Nullable ChildRecord seen) {
        if (seen == null || seen.spec().notes().origin() == SpecNotes.Origin.DECLARATION) {
            return null;
        }
        String type = seen.spec().type();
        boolean startedByHand = scope.types().knows(type) && mayBeWorker(type) && !StartIds.isOnDemand(seen.startId());
        if (!StartIds.isEnsured(seen.startId()) && !startedByHand) {
            return null;
        }
        try {
            requireAccess(seen);
        } catch (OtherTenantException e) {
            return null; // a thread without a tenant lists the workers of all, but has not read their rows
        }
        return new Change(seen.name(), idOf(seen), "end of " + seen.startId(), () -> records.terminate(seen));
    }

    private void requireAccess(ChildRecord child) {
        scope.requireAccess(new TenantScope.Address(child.name(), null), () -> Optional.of(child));
    }

    private boolean mayBeWorker(String type) {
        ChildTypes types = scope.types();
        return types.kindOf(type) == TypeKind.ORDINARY
                && types.classOf(type)
                        .filter(found -> ChildClass.of(found).entity())
                        .isEmpty();
    }

    private static String idOf(ChildRecord record) {
        return record.startId() + " " + SpecChanges.fingerprint(record.spec());
    }
}
