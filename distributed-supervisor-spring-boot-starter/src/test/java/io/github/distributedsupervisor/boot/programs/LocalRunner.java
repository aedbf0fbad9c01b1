package io.github.distributedsupervisor.boot.programs;

import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import io.github.distributedsupervisor.test.TestSupervisor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.springframework.context.ApplicationContext;

/** Runs one program at a time without a cluster. It cannot read a saved state or the count of crashes. */
final class LocalRunner extends StarterRunner {

    private final ApplicationContext context;
    private final TestSupervisor test;
    private final Set<Long> refused = new HashSet<>();

    LocalRunner(ApplicationContext context) {
        this.context = context;
        this.test = context.getBean(TestSupervisor.class);
        Stage.createTable(context);
    }

    @Override
    public synchronized List<Map<Aspect, Object>> run(Program program) {
        test.reset();
        refused.clear();
        return super.run(program);
    }

    @Override
    public synchronized Map<String, List<Map<Aspect, Object>>> run(Pair pair) {
        test.reset();
        refused.clear();
        return super.run(pair);
    }

    @Override
    ApplicationContext context() {
        return context;
    }

    @Override
    ApplicationContext contextOfHost(Script script) {
        return context;
    }

    @Override
    Optional<SupervisorOperations> ofOtherNode(Script script) {
        return Optional.empty();
    }

    @Override
    Subject beanSubject(Program program, Script script) {
        Program.Kind kind = program.kind();
        String name = !kind.isJob() ? script.id : kind.isTransactional() ? "jobs0.transactional" : "jobs0.plain";
        Script.RUNNING.put(Script.key(name), script);
        return new Subject() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public void take(Step step, Map<Aspect, Object> seen) {
                if (kind.isJob()) {
                    Throwable failure = catchThrowable(() -> test.runJob(name));
                    if (failure != null
                            && (step.ending() == Step.Ending.RESULT
                                    || !failure.getMessage().contains("has failed"))) {
                        throw new IllegalStateException(failure);
                    }
                } else {
                    context.publishEvent(new Listeners.Go(Listeners.shared(kind), name));
                    awaitMessages(Listeners.shared(kind) + ":events");
                    seen.put(Aspect.SET_ASIDE, discardRefused(Listeners.shared(kind) + ":events"));
                }
            }

            @Override
            public void close() {
                Script.RUNNING.remove(Script.key(name));
            }
        };
    }

    @Override
    void awaitUntil(String what, Callable<Boolean> condition) {
        await(what).pollInSameThread().pollInterval(Duration.ofMillis(1)).until(() -> {
            test.advance(Duration.ofMillis(200));
            return condition.call();
        });
    }

    @Override
    void awaitMessages(String receiver) {
        test.advance(Duration.ofSeconds(10));
    }

    @Override
    boolean discardRefused(String receiver) {
        List<FailedMessage> failed = new ArrayList<>();
        Tenants.runAs(null, () -> failed.addAll(test.failedMessages())); // so that each receiver has its stored name
        return refused.addAll(failed.stream()
                .filter(each -> each.receiver().equals(receiver) && each.status() == FailedMessage.Status.REFUSED)
                .map(FailedMessage::id)
                .toList());
    }

    @Override
    void endDelays(String receiver) {
        test.advance(Duration.ofHours(1));
    }

    @Override
    void awaitEndOfOwnMessages(String child) {
        // they end at once
    }

    @Override
    void awaitExpiry(String child, boolean hasReminders) {
        test.advance(Duration.ofSeconds(1));
    }

    @Override
    void awaitSchedulers() {
        Stage.awaitScheduler(context);
    }

    @Override
    void moveAway(String child, String from) {
        context.getBean(DistributedSupervisor.class).operations().restart(child);
    }
}
