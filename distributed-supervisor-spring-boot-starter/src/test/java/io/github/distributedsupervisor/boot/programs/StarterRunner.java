package io.github.distributedsupervisor.boot.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.programs.Step.Effect;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Runs programs through the starter. A subclass has the nodes, or stands in for them. */
abstract class StarterRunner implements Runner {

    /** The child or job of one program. */
    interface Subject extends AutoCloseable {

        String name();

        /** Makes a valid call or event for this very subject, and returns when it has succeeded. */
        default void doHealthyWork() {}

        /** Returns when the step is over, with all its repetitions. */
        void take(Step step, Map<Aspect, Object> seen);

        @Override
        void close();
    }

    abstract ApplicationContext context();

    abstract ApplicationContext contextOfHost(Script script);

    /** Reads the rows; empty where there are none. */
    abstract Optional<SupervisorOperations> ofOtherNode(Script script);

    abstract Subject beanSubject(Program program, Script script);

    abstract void awaitUntil(String what, Callable<Boolean> condition);

    /** Waits until the messages that are now due for a child have taken effect or are refused. */
    abstract void awaitMessages(String receiver);

    /** Returns whether the child had a refused message. */
    abstract boolean discardRefused(String receiver);

    abstract void endDelays(String receiver);

    abstract void awaitEndOfOwnMessages(String child);

    abstract void awaitExpiry(String child, boolean hasReminders);

    abstract void awaitSchedulers();

    abstract void moveAway(String child, String from);

    /** Runs what must come before the other programs. */
    void prepare(Search search) {}

    void take(Program.Kind kind, Subject subject, Script.Cue cue, Map<Aspect, Object> seen) {
        subject.take(cue.step, seen);
    }

    /** Runs random programs without the log, in which each of their crashes would have a stack trace. */
    void assertProgramsHold(int usualCount) {
        LoggingSystem logging = context().getBean(LoggingSystem.class);
        String library = "io.github.distributedsupervisor";
        LogLevel before = logging.getLoggerConfiguration(library).getConfiguredLevel();
        logging.setLogLevel(library, Long.getLong("programs.seed") == null ? LogLevel.OFF : LogLevel.INFO);
        try {
            Search search = new Search(this, usualCount);
            prepare(search);
            search.assertProgramsHold();
        } finally {
            logging.setLogLevel(library, before);
        }
    }

    @Override
    public List<Map<Aspect, Object>> run(Program program) {
        Script script = new Script(program.steps().get(0));
        List<Map<Aspect, Object>> run = new ArrayList<>();
        try (Subject subject = subjectOf(program, script)) {
            for (Step step : program.steps()) {
                Map<Aspect, Object> seen = new EnumMap<>(Aspect.class);
                run.add(seen);
                take(program, script, subject, step, seen);
            }
        } catch (RuntimeException e) {
            Map<Aspect, Object> last = run.get(run.size() - 1);
            last.keySet().retainAll(List.of(Aspect.BYSTANDERS));
            last.put(Aspect.TROUBLE, e.toString());
        }
        return run;
    }

    @Override
    public Map<String, List<Map<Aspect, Object>>> run(Pair pair) {
        return new PairPlay(this, pair).run();
    }

    @Override
    public boolean hasTenants() {
        return Tenants.areIn(context());
    }

    Subject subjectOf(Program program, Script script) {
        return program.kind().isBean() ? beanSubject(program, script) : new ChildSubject(this, program.kind(), script);
    }

    void take(Program program, Script script, Subject subject, Step step, Map<Aspect, Object> seen) {
        Script.Cue cue = new Script.Cue(step);
        script.cue = cue;
        take(program.kind(), subject, cue, seen);
        boolean isLast = step.equals(program.steps().get(program.steps().size() - 1));
        readMarks(script, isLast ? program.steps() : List.of(step), seen);
        seen.put(Aspect.ATTEMPTS, cue.attempts.get());
        seen.put(Aspect.SEND_REFUSED, cue.sendRefused);
    }

    /** Asks the database only for what these steps can have written. */
    private void readMarks(Script script, List<Step> steps, Map<Aspect, Object> seen) {
        JdbcTemplate jdbc = context().getBean(JdbcTemplate.class);
        if (steps.stream().anyMatch(step -> step.has(Effect.SQL))) {
            seen.put(Aspect.ROWS, Stage.marks(jdbc, script.id, Aspect.ROWS));
        }
        if (steps.stream().anyMatch(step -> step.has(Effect.SEND))) {
            awaitMessages("receiver:" + script.receiver());
            seen.put(Aspect.RECEIVED, Stage.marks(jdbc, script.id, Aspect.RECEIVED));
        }
        if (steps.stream().anyMatch(step -> step.has(Effect.PUBLISH))) {
            awaitMessages("hearer:events");
            awaitMessages("unpacker:events");
            List<String> heard = Stage.marks(jdbc, script.id, Aspect.HEARD);
            seen.put(Aspect.HEARD, heard);
            assertThat(Stage.marks(jdbc, script.id, Aspect.UNPACKED))
                    .as("the events that have arrived in batches")
                    .containsExactlyInAnyOrderElementsOf(heard);
        }
    }
}
