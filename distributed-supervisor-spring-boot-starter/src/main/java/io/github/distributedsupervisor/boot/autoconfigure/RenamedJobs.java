package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.boot.internal.OncePerClusterChildren;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.support.LogText;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Holds back a new job while other nodes run one that this version of the application lacks, because that may be its old
 * name. Used by one thread.
 */
final class RenamedJobs {

    private static final Logger LOGGER = LogText.logger(RenamedJobs.class);

    /** Nodes that differ for longer are taken for different applications, and not for a deployment. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(15);

    private final DistributedSupervisor supervisor;
    private final Set<String> ownTypes;
    private final Predicate<String> isOfOtherTier;
    private final Map<String, Wait> waits = new HashMap<>();

    private record Wait(List<String> oldNames, long sinceNanos) {}

    RenamedJobs(DistributedSupervisor supervisor, Collection<ChildSpec> declared, Predicate<String> isOfOtherTier) {
        this.isOfOtherTier = isOfOtherTier;
        this.supervisor = supervisor;
        this.ownTypes = declared.stream().map(ChildSpec::type).collect(Collectors.toSet());
    }

    static boolean isJob(ChildSpec spec) {
        return spec.type().startsWith(OncePerClusterChildren.TYPE);
    }

    /** Whether the job must not start yet. Asks other nodes. */
    boolean mustWait(ChildSpec job) {
        String name = job.name().orElseThrow();
        try {
            Wait wait = waits.computeIfAbsent(name, this::firstLook);
            return System.nanoTime() - wait.sinceNanos() < LONGEST_WAIT.toNanos()
                    && wait.oldNames().stream().anyMatch(this::mayRun);
        } catch (RuntimeException e) {
            LOGGER.debug("Cannot see whether the job '{}' runs under another name", name, e);
            return e instanceof SupervisorException;
        }
    }

    private Wait firstLook(String name) {
        List<String> oldNames =
                supervisor.nodes().stream().allMatch(SupervisorNode::local) || mayRun(name) ? List.of() : foreignJobs();
        if (!oldNames.isEmpty()) {
            LOGGER.info(
                    "The new job '{}' may be a new name for one of {}, and waits until no node runs them, at most {} minutes",
                    name,
                    oldNames,
                    LONGEST_WAIT.toMinutes());
        }
        return new Wait(oldNames, System.nanoTime());
    }

    private List<String> foreignJobs() {
        return supervisor.operations().overview().children().byType().keySet().stream()
                .filter(type -> type.startsWith(OncePerClusterChildren.TYPE) && !ownTypes.contains(type))
                .map(type -> type.substring(OncePerClusterChildren.TYPE.length()))
                .filter(job -> mayRun(job) && !isOfOtherTier.test(job))
                .sorted()
                .toList();
    }

    private boolean mayRun(String job) {
        return supervisor
                .whereis(job)
                .filter(child -> child.status() != ChildStatus.WAITING && child.status() != ChildStatus.QUARANTINED)
                .isPresent();
    }
}
