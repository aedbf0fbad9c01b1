package io.github.distributedsupervisor.boot.programs;

import static io.github.distributedsupervisor.boot.programs.ClusterRunner.until;

import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.boot.programs.Step.Then;
import io.github.distributedsupervisor.boot.programs.Step.Work;
import java.util.Map;
import org.springframework.transaction.support.TransactionTemplate;

/** Takes the steps of a program as events of a durable listener. */
final class ListenerSubject implements StarterRunner.Subject {

    private final ClusterRunner runner;
    private final Script script;
    private final Loans loans;
    private final boolean borrows;
    private final String listener;

    ListenerSubject(ClusterRunner runner, Program program, Script script, Loans loans) {
        this.runner = runner;
        this.script = script;
        this.loans = loans;
        this.borrows = program.steps().stream().anyMatch(step -> step.ending().blocks() || step.then() == Then.MOVE);
        this.listener = borrows ? loans.borrow() : Listeners.shared(program.kind());
        Script.RUNNING.put(Script.key(script.id), script);
    }

    @Override
    public String name() {
        return listener + ":events";
    }

    @Override
    public void take(Step step, Map<Aspect, Object> seen) {
        long row = publish(runner, new Listeners.Go(listener, script.id), name());
        if (step.then() == Then.MOVE) {
            moveAfterFirstAttempt(step);
        }
        until(
                "the event is done",
                () -> runner.jdbc
                                .queryForList(
                                        "select id from " + runner.schema
                                                + "supervised_message where id = ? and due_at >= 0",
                                        row)
                                .isEmpty()
                        && script.cue.openTransactions.get() == 0);
        seen.put(
                Aspect.SET_ASIDE,
                runner.jdbc.update("delete from " + runner.schema + "supervised_message where id = ?", row) > 0);
    }

    /** Moves the listener while its event may still wait for its deletion or its retry. */
    private void moveAfterFirstAttempt(Step step) {
        until(
                "the event has run",
                () -> script.cue.attempts.get() > 0 && (!step.ending().lasts() || script.cue.relief.getCount() == 0));
        runner.moveAway(
                name(),
                runner.cluster
                        .supervisor(0)
                        .operations()
                        .child(name())
                        .map(report -> report.info().node())
                        .map(SupervisorNode::name)
                        .orElse(""));
    }

    @Override
    public void doHealthyWork() {
        Script healthy = new Script(Step.of(0, Work.MESSAGE));
        Script.RUNNING.put(healthy.id, healthy);
        long row = publish(runner, new Listeners.Go(listener, healthy.id), name());
        until(
                "the healthy event is done",
                () -> healthy.cue.attempts.get() > 0
                        && runner.jdbc
                                .queryForList(
                                        "select id from " + runner.schema + "supervised_message where id = ?", row)
                                .isEmpty());
        Script.RUNNING.remove(healthy.id);
    }

    /** Returns the id of the event's row. */
    private static synchronized long publish(ClusterRunner runner, Listeners.Go event, String receiver) {
        return runner.context().getBean(TransactionTemplate.class).execute(status -> {
            runner.context().publishEvent(event);
            return runner.jdbc.queryForObject(
                    "select max(id) from " + runner.schema + "supervised_message where receiver = ?",
                    Long.class,
                    receiver);
        });
    }

    @Override
    public void close() {
        Script.RUNNING.remove(Script.key(script.id));
        if (borrows) {
            loans.giveBack(listener);
        }
    }
}
