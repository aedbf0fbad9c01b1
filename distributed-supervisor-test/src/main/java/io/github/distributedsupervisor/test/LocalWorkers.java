package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.internal.node.EnsuredWorkers;
import io.github.distributedsupervisor.internal.placement.decisions.SpecChanges;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StartIds;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The records of a test's children, for {@code ensure}. */
record LocalWorkers(LocalSupervisor supervisor) implements EnsuredWorkers.Records {

    @Override
    public List<String> namesWith(String prefix) {
        return supervisor.children().keySet().stream()
                .filter(name -> EntityName.startsWith(name, prefix))
                .toList();
    }

    @Override
    public List<ChildRecord> read(List<String> names) {
        return names.stream()
                .flatMap(name -> supervisor.operations().recordOf(name).stream())
                .toList();
    }

    @Override
    public CompletableFuture<Boolean> create(ChildSpec spec) {
        return CompletableFuture.completedFuture(
                supervisor.startIfMissing(spec.name().orElseThrow(), spec, StartIds.ensured(UUID.randomUUID())));
    }

    @Override
    public CompletableFuture<Boolean> update(ChildRecord seen, StoredSpec wanted) {
        return change(seen, life -> {
            life.update(wanted);
            if (life.status() == ChildStatus.QUARANTINED && SpecChanges.needsStop(seen.spec(), wanted)) {
                life.resume(StartReason.RESTART);
            }
        });
    }

    @Override
    public CompletableFuture<Boolean> terminate(ChildRecord seen) {
        return change(seen, ProbedLife::end);
    }

    private CompletableFuture<Boolean> change(ChildRecord seen, Consumer<ProbedLife> change) {
        return CompletableFuture.completedFuture(supervisor.change(
                seen.name(),
                life -> life.record().startId().equals(seen.startId())
                        && SpecChanges.fingerprint(life.record().spec()) == SpecChanges.fingerprint(seen.spec()),
                change));
    }
}
