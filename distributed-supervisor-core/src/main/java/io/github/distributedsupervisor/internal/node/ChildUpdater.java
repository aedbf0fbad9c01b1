package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.exception.CallCycleException;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.UnknownChildTypeException;
import io.github.distributedsupervisor.internal.bridge.LinkedNames;
import io.github.distributedsupervisor.internal.placement.DeclarationPolls;
import io.github.distributedsupervisor.internal.placement.DeclarationWatch;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.placement.decisions.DeclarationRules;
import io.github.distributedsupervisor.internal.placement.decisions.SpecChanges;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Gives existing children another spec. Runs on the thread of the caller. */
record ChildUpdater(DefaultSupervisor.Parts parts) {

    private static final long LOOK_MILLIS = 20;

    /** Returns false when there is no such child. */
    boolean update(StoredSpec spec) {
        long deadline =
                Time.SYSTEM.millis() + parts.context().settings().startTimeout().toMillis();
        DeclarationRules rules = askNodes();
        while (true) {
            ChildRecord seen = recordOf(spec, deadline);
            if (seen == null) {
                return false;
            }
            StoredSpec wanted = rules.likened(spec, seen.spec());
            boolean restarts = SpecChanges.needsStop(seen.spec(), wanted);
            NodeReply reply = DefaultSupervisor.join(ask(seen, wanted, rules, left(spec, deadline)));
            if (reply.status() != NodeReply.Status.TAKEN) { // otherwise its spec has changed since it was read
                boolean done = isApplied(spec, reply);
                if (done && (restarts || seen.spec().notes().suspended())) {
                    awaitStart(spec, reply.number(), deadline);
                }
                return done;
            }
        }
    }

    /** Asks for the update of the record that was seen. */
    CompletableFuture<NodeReply> ask(ChildRecord seen, StoredSpec wanted, DeclarationRules rules, Duration timeout) {
        refuseIfPointless(wanted, rules, SpecChanges.needsStop(seen.spec(), wanted));
        if (parts.directory().view().endsWithoutNode(wanted)) {
            throw new NodeUnavailableException(
                    "child '" + wanted.name() + "' stays as it is: " + ClusterView.whyNoNodeFor(wanted));
        }
        return parts.coordinators().ask(ChildRequest.Update.of(seen, wanted), timeout);
    }

    /** False when the record has changed or is gone. Any thread. */
    boolean isApplied(StoredSpec spec, NodeReply reply) {
        if (reply.status() != NodeReply.Status.DECLINED) {
            return DefaultSupervisor.isDone(spec.name(), reply);
        }
        String message = "child '" + spec.name() + "' stays as it is: " + reply.text();
        throw parts.directory().view().nodesFor(spec.type()).isEmpty()
                ? new UnknownChildTypeException(spec.type(), message)
                : new ChildUnavailableException(message); // the database is away
    }

    DeclarationRules askNodes() {
        DeclarationWatch watch = parts.declarations();
        DeclarationPolls.Result poll =
                DefaultSupervisor.join(parts.coordinators().untilClosed(watch.polls.poll()));
        return watch.rules(poll);
    }

    private static void refuseIfPointless(StoredSpec wanted, DeclarationRules rules, boolean restarts) {
        if (restarts && LinkedNames.withAncestors(CurrentChild.waiting()).contains(wanted.name())) {
            throw new CallCycleException(
                    "child '" + wanted.name()
                            + "' cannot restart before this call returns, which waits for its restart. Update it from another thread");
        }
        StoredSpec truth = rules.about(wanted).change();
        if (truth != null && !SpecChanges.differences(wanted, truth).isEmpty()) {
            throw new IllegalArgumentException("child '" + wanted.name()
                    + "' follows its declaration, which would undo this update. Change the declaration instead");
        }
    }

    /** Waits for the instance after the given one, unless the child sleeps, is quarantined or has no node. */
    private void awaitStart(StoredSpec spec, long stopped, long deadline) {
        while (true) {
            ChildRecord record = recordOf(spec, deadline);
            if (record == null || record.phase() == Phase.RUNNING) {
                return;
            }
            ChildFailure failure = record.history().lastFailure();
            if (failure != null && failure.incarnation() > stopped) {
                throw new ChildStartException(
                        "child '" + spec.name() + "' has the new spec, but did not start with it: " + failure.summary()
                                + ". Its state is kept, and it is restarted as after a crash. Update it again to correct the spec",
                        failure);
            }
            if (record.phase() == Phase.PASSIVE
                    || record.phase() == Phase.QUARANTINED
                    || parts.directory().view().placementOf(record.spec()) == null) {
                return;
            }
            DefaultSupervisor.join(parts.coordinators()
                    .untilClosed(parts.threads().timer().within(LOOK_MILLIS, new CompletableFuture<>())));
        }
    }

    private @Nullable ChildRecord recordOf(StoredSpec spec, long deadline) {
        return new RecordReads(parts).record(spec.name(), left(spec, deadline)).orElse(null);
    }

    private Duration left(StoredSpec spec, long deadline) {
        long millis = deadline - Time.SYSTEM.millis();
        if (millis <= 0) {
            throw parts.coordinators().tooLate("the update of child '" + spec.name() + "'", "it is changing");
        }
        return Duration.ofMillis(millis);
    }
}
