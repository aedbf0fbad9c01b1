package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.internal.host.ChildDescriptions;
import io.github.distributedsupervisor.internal.placement.decisions.DeclarationRules;
import io.github.distributedsupervisor.internal.placement.decisions.SpecChanges;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import io.github.distributedsupervisor.operations.ChildQuery;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Reads and changes the records of the cluster for one call of {@link EnsuredWorkers}. Runs on the thread of the caller. */
final class WorkerRecords implements EnsuredWorkers.Records {

    private final DefaultSupervisor.Parts parts;
    private final ChildStarter starter;
    private final ChildDescriptions descriptions;
    private final Duration timeout;

    /** Null until the first update. */
    private @Nullable DeclarationRules rules;

    WorkerRecords(DefaultSupervisor.Parts parts, ChildStarter starter, ChildDescriptions descriptions) {
        this.parts = parts;
        this.starter = starter;
        this.descriptions = descriptions;
        this.timeout = parts.context().settings().startTimeout();
    }

    @Override
    public List<String> namesWith(String prefix) {
        return new ChildPages(parts, descriptions, ChildQuery.ALL.prefix(prefix)).allNames();
    }

    @Override
    public List<ChildRecord> read(List<String> names) {
        return new RecordReads(parts).records(names, timeout);
    }

    @Override
    public boolean isOfOtherBuild(ChildRecord seen) {
        return parts.context().directory().view().isOfOtherBuild(seen);
    }

    @Override
    public CompletableFuture<Boolean> create(ChildSpec spec) {
        return starter.create(spec);
    }

    @Override
    public CompletableFuture<Boolean> update(ChildRecord seen, StoredSpec wanted) {
        ChildUpdater updater = new ChildUpdater(parts);
        rules = Objects.requireNonNullElseGet(rules, updater::askNodes);
        boolean releases = SpecChanges.needsStop(seen.spec(), wanted); // a quarantine may have begun since the read
        return updater.ask(seen, wanted, rules, timeout)
                .thenApplyAsync(reply -> updater.isApplied(wanted, reply), Runnable::run)
                .thenComposeAsync(
                        done -> done && releases
                                ? ask(new ChildRequest.ReleaseFromQuarantine(seen.name(), seen.startId()))
                                        .thenApplyAsync(released -> true, Runnable::run)
                                : CompletableFuture.completedFuture(done),
                        Runnable::run);
    }

    @Override
    public CompletableFuture<Boolean> terminate(ChildRecord seen) {
        DefaultSupervisor.requireNotWaiting(seen.name());
        return ask(ChildRequest.Terminate.of(seen.name(), seen, 0));
    }

    private CompletableFuture<Boolean> ask(ChildRequest.Named request) {
        return parts.coordinators()
                .ask(request, timeout)
                .thenApplyAsync(reply -> DefaultSupervisor.isDone(request.name(), reply), Runnable::run);
    }
}
