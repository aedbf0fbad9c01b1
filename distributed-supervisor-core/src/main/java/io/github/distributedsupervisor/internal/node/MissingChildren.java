package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.internal.placement.DeclarationPolls;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** Finds and starts the children that a node declares, but that do not exist. Runs on the thread of the caller. */
record MissingChildren(DefaultSupervisor.Parts parts) {

    /** Records contain states, which can be large. */
    private static final int READ_AT_ONCE = 50;

    /** A child that is not permanent may have done its work, so it is never missing. */
    List<String> names() {
        List<String> expected = declared().values().stream()
                .filter(spec -> spec.restart() == Restart.PERMANENT)
                .map(StoredSpec::name)
                .toList();
        Set<String> missing = new TreeSet<>(expected);
        RecordReads reads = new RecordReads(parts);
        for (int from = 0; from < expected.size(); from += READ_AT_ONCE) {
            List<String> some = expected.subList(from, Math.min(from + READ_AT_ONCE, expected.size()));
            reads.records(some, Duration.ofMillis(NodeQuestions.ANSWER_MILLIS))
                    .forEach(record -> missing.remove(record.name()));
        }
        return missing.stream().map(EntityName::readable).toList();
    }

    /** Returns false if the child exists, or no node declares it. */
    boolean start(String name) {
        StoredSpec spec = declared().get(name);
        if (spec == null) {
            return false;
        }
        CoordinatorClient coordinators = parts.coordinators();
        NodeReply reply = DefaultSupervisor.join(coordinators.ask(
                new ChildRequest.Start(spec, UUID.randomUUID(), coordinators.asker()),
                parts.context().settings().startTimeout()));
        if (reply.isOk() || reply.status() == NodeReply.Status.TAKEN) {
            return reply.isOk();
        }
        throw new ChildStartException("child '" + name + "' did not start: " + reply.text(), reply.failure());
    }

    /** The declarations of all nodes, because the node that an operator asks may have other beans. Its own ones come first. */
    private Map<String, StoredSpec> declared() {
        parts.directory().requireAccess();
        DeclarationPolls.Result others = DefaultSupervisor.join(
                parts.coordinators().untilClosed(parts.declarations().polls.poll()));
        Map<String, StoredSpec> all = new TreeMap<>(parts.types().declaredChildren());
        others.declarations().values().forEach(each -> each.children().forEach(all::putIfAbsent));
        return all;
    }
}
