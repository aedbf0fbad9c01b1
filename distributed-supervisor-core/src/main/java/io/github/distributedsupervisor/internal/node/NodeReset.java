package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.internal.bridge.OperatorAccess;
import io.github.distributedsupervisor.internal.bridge.TypeKind;
import io.github.distributedsupervisor.internal.delivery.MessageSender;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/** Lets the test kit put a real node back to its state after the start. Blocks. */
public final class NodeReset {

    /** A child that is still running can send to one that was just purged. */
    private static final int MOST_ROUNDS = 10;

    private NodeReset() {}

    /** Jobs keep their schedules, and other declared children start anew. */
    public static void run(DefaultSupervisor supervisor) {
        DefaultSupervisor.Parts parts = supervisor.parts;
        Map<Boolean, Map<String, StoredSpec>> byIsJob = parts.types().declarations().children().values().stream()
                .collect(Collectors.partitioningBy(
                        spec -> parts.types().kindOf(spec.type()) == TypeKind.JOB,
                        Collectors.toMap(StoredSpec::name, spec -> spec)));
        purgeAllBut(byIsJob.getOrDefault(true, Map.of()).keySet(), supervisor);
        for (StoredSpec spec : byIsJob.getOrDefault(false, Map.of()).values()) {
            NodeReply reply = DefaultSupervisor.join(parts.coordinators()
                    .ask(
                            new NodeRequest.ChildRequest.Start(spec, UUID.randomUUID()),
                            parts.context().settings().startTimeout()));
            if (reply.failure() != null) {
                throw new ChildStartException(
                        "the declared child '" + spec.name() + "' did not start after the reset: " + reply.text(),
                        reply.failure());
            }
        }
    }

    private static void purgeAllBut(Set<String> jobs, DefaultSupervisor supervisor) {
        OperatorAccess.run(() -> purgeAsOperator(jobs, supervisor));
    }

    private static void purgeAsOperator(Set<String> jobs, DefaultSupervisor supervisor) {
        MessageSender.Parts messages = supervisor.parts.messages();
        for (int round = 0; ; round++) {
            if (messages != null && messages.table().hasAny()) {
                messages.table().clear();
            }
            Set<String> names = new TreeSet<>(supervisor.children().keySet());
            if (round == 0) {
                names.addAll(supervisor.parts.storedNames().get()); // a child that has ended leaves its receipts
            }
            names.removeAll(jobs);
            if (names.isEmpty()) {
                return;
            } else if (round == MOST_ROUNDS) {
                throw new IllegalStateException(
                        "the children " + names + " are started again during the reset. Stop what calls them first");
            }
            names.forEach(name -> supervisor.operations().purge(EntityName.readable(name)));
        }
    }
}
