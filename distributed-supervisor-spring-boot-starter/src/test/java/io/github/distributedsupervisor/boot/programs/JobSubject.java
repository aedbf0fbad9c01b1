package io.github.distributedsupervisor.boot.programs;

import static io.github.distributedsupervisor.boot.programs.ClusterRunner.until;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.boot.programs.Program.Kind;
import io.github.distributedsupervisor.boot.programs.Step.Then;
import io.github.distributedsupervisor.operations.ChildReport;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Takes the steps of a program as runs of a job. */
final class JobSubject implements StarterRunner.Subject {

    private final ClusterRunner runner;
    private final SupervisorOperations operations;
    private final Script script;
    private final String bean;
    private final String name;

    JobSubject(ClusterRunner runner, Kind kind, Script script) {
        this.runner = runner;
        this.operations = runner.cluster.supervisor(0).operations();
        this.script = script;
        this.bean = runner.jobs.borrow();
        this.name = bean + (kind.isTransactional() ? ".transactional" : ".plain");
        Script.RUNNING.put(name, script);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void take(Step step, Map<Aspect, Object> seen) {
        ChildReport.ScheduleReport before =
                awaitIdle(schedule -> true).schedules().get(0);
        operations.runNow(name, before.name());
        until("the run begins", () -> script.cue.attempts.get() > 0);
        ChildReport after = awaitIdle(schedule -> !schedule.equals(before));
        // the next run is planned in the commit, which comes before afterCommit
        until("the callbacks have run", () -> script.cue.openTransactions.get() == 0);
        if (step.then() == Then.MOVE) {
            runner.moveAway(name, after.info().node().name());
        }
    }

    private ChildReport awaitIdle(Predicate<ChildReport.ScheduleReport> wanted) {
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
        List<ChildReport> idle = new ArrayList<>();
        until("the job has planned its next run", () -> {
            operations
                    .child(name)
                    .filter(report -> report.info().status() == ChildStatus.RUNNING)
                    .filter(report -> report.schedules().stream()
                            .filter(wanted)
                            .anyMatch(each -> each.next() != null && each.next().isAfter(tomorrow)))
                    .ifPresent(idle::add);
            return !idle.isEmpty();
        });
        return idle.get(0);
    }

    @Override
    public void close() {
        Script.RUNNING.remove(name);
        runner.jobs.giveBack(bean);
    }
}
