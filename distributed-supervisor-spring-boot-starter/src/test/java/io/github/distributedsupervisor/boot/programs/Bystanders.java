package io.github.distributedsupervisor.boot.programs;

import static io.github.distributedsupervisor.boot.programs.ClusterRunner.until;

import io.github.distributedsupervisor.boot.programs.Program.Kind;
import io.github.distributedsupervisor.boot.programs.Script.Cue;
import io.github.distributedsupervisor.boot.programs.StarterRunner.Subject;
import io.github.distributedsupervisor.boot.programs.Step.Ending;
import io.github.distributedsupervisor.test.ClusterNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Runs healthy work beside a step that fails, and notes the harm that it takes. It needs no model: a lasting ending
 * goes on until the healthy work has succeeded, so work that waits for the failure never succeeds.
 */
final class Bystanders implements AutoCloseable {

    /** After so many crashes, the shipped back-off is longer than {@link #MAX_WAIT}. */
    static final int BAD_REQUESTS = 7;

    /** Leaves some of the connections that children may use to the other programs. */
    static final int MAX_BLOCKED = 12;

    /** The timeout of a call in the recommended set-up. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(25);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Semaphore blocked = new Semaphore(MAX_BLOCKED);
    private final ClusterRunner runner;
    private volatile @Nullable Join join;

    Bystanders(ClusterRunner runner) {
        this.runner = runner;
    }

    /** Runs programs whose steps last until the join is over. */
    void during(Join next, Runnable programs) {
        join = next;
        CompletableFuture<Void> running = CompletableFuture.runAsync(programs, threads);
        try {
            next.carryOut();
        } finally {
            running.join();
            join = null;
        }
    }

    void accompany(Kind kind, Subject subject, Cue cue, Map<Aspect, Object> seen) {
        if (!cue.step.ending().lasts()) {
            subject.take(cue.step, seen);
            seen.put(Aspect.BYSTANDERS, harmToHealthyWork(kind, subject));
            return;
        }
        int places = cue.step.ending().blocks() ? 1 : 0;
        blocked.acquireUninterruptibly(places);
        CompletableFuture<List<String>> harm = CompletableFuture.supplyAsync(() -> watch(kind, subject, cue), threads)
                .whenComplete((result, failure) -> {
                    cue.relief.countDown();
                    blocked.release(places);
                });
        try {
            subject.take(cue.step, seen);
        } finally {
            seen.put(Aspect.BYSTANDERS, harm.join());
        }
    }

    private List<String> watch(Kind kind, Subject subject, Cue cue) {
        until("the trouble has begun", () -> cue.troubles.get() >= troublesToAwait(cue.step));
        Join meanwhile = join;
        if (meanwhile != null) {
            meanwhile.arriveAndAwaitEnd();
        }
        List<String> harm = harmToHealthyWork(kind, subject);
        if (cue.interrupted) {
            harm.add("slow work was interrupted, although nothing has stopped");
        }
        if (cue.step.ending() == Ending.SWALLOWS_INTERRUPTION) {
            runner.cluster.supervisor(0).operations().restart(subject.name());
            until("the restart interrupts the work", () -> cue.interrupted);
        }
        return harm;
    }

    /** Returns enough failures for a back-off, but no more than the retries reach in about a second. */
    private static int troublesToAwait(Step step) {
        if (step.ending().blocks()) {
            return 1;
        }
        return switch (step.work()) {
            case MESSAGE -> 2;
            case REMINDER -> 4;
            default -> BAD_REQUESTS;
        };
    }

    private List<String> harmToHealthyWork(Kind kind, Subject subject) {
        Kind neighbour = kind.isBean() ? Kind.TRANSACTIONAL_ENTITY_ANNOTATED : kind;
        List<String> harm = new ArrayList<>();
        check(kind.isListener() ? "another event" : "a valid call", Executors.callable(subject::doHealthyWork), harm);
        check(
                "a call to another child",
                () -> {
                    runner.cluster
                            .supervisor(0)
                            .entity(neighbour.name(), "bystander", Actor.class)
                            .call();
                    return true;
                },
                harm);
        for (ClusterNode node : runner.cluster.nodes()) {
            JdbcTemplate jdbc = node.applicationContext().getBean(JdbcTemplate.class);
            check("a plain request", () -> jdbc.queryForList("select 1"), harm);
        }
        return harm;
    }

    private void check(String what, Callable<?> work, List<String> harm) {
        try {
            threads.submit(work).get(MAX_WAIT.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            harm.add(what + " is still waiting");
        } catch (ExecutionException e) {
            harm.add(what + " has failed with " + e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
