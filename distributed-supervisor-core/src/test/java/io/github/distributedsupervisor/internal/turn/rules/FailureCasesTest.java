package io.github.distributedsupervisor.internal.turn.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.bridge.Job;
import io.github.distributedsupervisor.internal.calls.content.CallRules;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.hosting.PlainCodec;
import io.github.distributedsupervisor.internal.turn.rules.ExceptionRules.Subject;
import io.github.distributedsupervisor.internal.turn.rules.TransactionOutcome.Stage;
import io.github.distributedsupervisor.internal.turn.rules.TurnDamageClassifier.Loss;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.End;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.WorkKind;
import io.github.distributedsupervisor.internal.turn.transactions.UnknownCommitException;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The named cases of a failed turn, and how each ends. A row lists the facts that hold; all others do not. */
class FailureCasesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # work  | stage         | thrown    | facts                       | case                | end
            RUN     | COMMIT_FAILED | UNCHECKED | obstructed limit conflict   | GIVEN_UP            | BUSINESS_EXCEPTION
            RUN     | OPEN          | UNCHECKED | obstructed limit            | OBSTRUCTED          | TRANSIENT_FAILURE
            RUN     | COMMIT_FAILED | UNCHECKED | obstructed                  | OBSTRUCTED          | TRANSIENT_FAILURE
            RUN     | OPEN          | CHECKED   | obstructed                  | OBSTRUCTED          | RETRY_LATER
            CALL    | SKIPPED       | UNCHECKED | refused                     | REFUSED_CALL        | BUSINESS_EXCEPTION
            CALL    | OPEN          | UNCHECKED | entity noRollbackFor        | COMMITTED_BY_SPRING | BUSINESS_EXCEPTION
            CALL    | NONE          | UNCHECKED | entity committedApart       | COMMITTED_BY_SPRING | BUSINESS_EXCEPTION
            CALL    | OPEN          | UNCHECKED | noRollbackFor               | ORDINARY            | CRASH
            MESSAGE | OPEN          | UNCHECKED | entity noRollbackFor        | ORDINARY            | CRASH
            CALL    | OPEN          | ERROR     | entity noRollbackFor        | ORDINARY            | CRASH
            CALL    | NONE          | UNCHECKED | afterCommit                 | AFTER_COMMIT        | BUSINESS_EXCEPTION
            CALL    | NONE          | ERROR     | afterCommit                 | ORDINARY            | CRASH
            CALL    | NONE          | CHECKED   | none                        | ORDINARY            | BUSINESS_EXCEPTION
            CALL    | OPEN          | CHECKED   | conflict                    | ORDINARY            | TRANSIENT_FAILURE
            CALL    | ROLLED_BACK   | CHECKED   | conflict                    | ORDINARY            | BUSINESS_EXCEPTION
            CALL    | OPEN          | UNCHECKED | setback                     | ORDINARY            | TRANSIENT_FAILURE
            CALL    | OPEN          | UNCHECKED | interrupted                 | ORDINARY            | TRANSIENT_FAILURE
            CALL    | OPEN          | ERROR     | interrupted setback         | ORDINARY            | CRASH
            MESSAGE | NONE          | UNCHECKED | interrupted                 | ORDINARY            | TRANSIENT_FAILURE
            CALL    | NONE          | UNCHECKED | interrupted                 | ORDINARY            | CRASH
            CALL    | NOT_BEGUN     | UNCHECKED | none                        | ORDINARY            | NO_TRANSACTION
            """)
    void turnOfAChild(
            WorkKind work, Stage stage, Thrown thrown, String facts, TurnFailureClassifier.Case expected, End end) {
        FailedTurn turn = new Turn(work, stage, thrown.create(), facts);

        assertThat(TurnFailureClassifier.caseOf(turn)).isEqualTo(expected);
        assertThat(TurnFailureClassifier.classify(turn)).isEqualTo(end);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # stage       | thrown         | facts                               | case       | end
            OPEN          | UNCHECKED      | obstructed limit conflict runsAgain | GIVEN_UP   | BUSINESS_EXCEPTION
            OPEN          | UNCHECKED      | obstructed failed                   | OBSTRUCTED | TRANSIENT_FAILURE
            COMMIT_FAILED | CHECKED        | obstructed                          | OBSTRUCTED | TRANSIENT_FAILURE
            NONE          | UNCHECKED      | none                                | UNDECIDED  | CRASH
            NONE          | UNCHECKED      | runsAgain                           | RUNS_AGAIN | RETRY_LATER
            NONE          | RETRY_LATER    | failed                              | FAILED     | BUSINESS_EXCEPTION
            OPEN          | UNCHECKED      | failed conflict                     | FAILED     | TRANSIENT_FAILURE
            COMMIT_FAILED | UNKNOWN_COMMIT | runsAgain                           | RUNS_AGAIN | UNKNOWN_COMMIT
            """)
    void runOfAJob(Stage stage, Thrown thrown, String facts, JobFailureClassifier.Case expected, End end) {
        FailedTurn run = new Turn(WorkKind.RUN, stage, thrown.create(), facts + " job");

        assertThat(JobFailureClassifier.caseOf(run)).isEqualTo(expected);
        assertThat(JobFailureClassifier.classify(run)).isEqualTo(end);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # work    | stage         | thrown      | facts              | loss     | by the exception   | case                  | end
            ONCE_CALL | NONE          | CHECKED     | interrupted        | NONE     | BUSINESS_EXCEPTION | INTERRUPTED_ONCE_CALL | INTERRUPTION
            ONCE_CALL | NONE          | UNCHECKED   | unconfirmed        | NONE     | CRASH              | INTERRUPTED_ONCE_CALL | INTERRUPTION
            ONCE_CALL | NONE          | CHECKED     | unconfirmed        | NONE     | BUSINESS_EXCEPTION | NONE                  | BUSINESS_EXCEPTION
            CALL      | NONE          | CHECKED     | crashed            | NONE     | BUSINESS_EXCEPTION | LOST_INSTANCE         | ABNORMAL_STOP_WITH_ANSWER
            CALL      | NONE          | UNCHECKED   | none               | INSTANCE | CRASH              | LOST_INSTANCE         | CRASH
            CALL      | COMMIT_FAILED | ERROR       | none               | NONE     | CRASH              | LOST_INSTANCE         | CRASH
            CALL      | OPEN          | UNCHECKED   | crashed            | NONE     | TRANSIENT_FAILURE  | LOST_INSTANCE         | TRANSIENT_FAILURE
            CALL      | COMMIT_FAILED | UNCHECKED   | none               | NONE     | CRASH              | FAILED_OWN_COMMIT     | FAILED_COMMIT
            CALL      | COMMIT_FAILED | CHECKED     | none               | NONE     | BUSINESS_EXCEPTION | FAILED_OWN_COMMIT     | REFUSED_COMMIT
            CALL      | COMMIT_FAILED | RETRY_LATER | none               | NONE     | RETRY_LATER        | FAILED_OWN_COMMIT     | RETRY_LATER
            CALL      | NONE          | UNCHECKED   | none               | TURN     | CRASH              | FAILED_OTHER_COMMIT   | FAILED_COMMIT
            CALL      | NONE          | RETRY_LATER | none               | TURN     | RETRY_LATER        | FAILED_OTHER_COMMIT   | REFUSED_COMMIT
            RUN       | NONE          | RETRY_LATER | interrupted        | NONE     | RETRY_LATER        | INTERRUPTED_RUN       | INTERRUPTION
            RUN       | NONE          | UNCHECKED   | interrupted entity | NONE     | CRASH              | INTERRUPTED_RUN       | INTERRUPTION
            RUN       | NONE          | UNCHECKED   | interrupted        | NONE     | CRASH              | NONE                  | CRASH
            CALL      | OPEN          | CHECKED     | none               | NONE     | BUSINESS_EXCEPTION | NONE                  | COMMITTING_EXCEPTION
            CALL      | OPEN          | INTERRUPTED | none               | NONE     | BUSINESS_EXCEPTION | NONE                  | ROLLBACK
            CALL      | ROLLED_BACK   | CHECKED     | none               | NONE     | BUSINESS_EXCEPTION | NONE                  | ROLLBACK
            CALL      | NONE          | CHECKED     | committedApart     | NONE     | BUSINESS_EXCEPTION | NONE                  | COMMITTING_EXCEPTION
            """)
    void damageBesideTheException(
            WorkKind work,
            Stage stage,
            Thrown thrown,
            String facts,
            Loss loss,
            End ofException,
            TurnDamageClassifier.Case expected,
            End end) {
        FailedTurn turn = new Turn(work, stage, thrown.create(), facts);
        boolean isExpected = ofException == End.BUSINESS_EXCEPTION || ofException == End.RETRY_LATER;

        assertThat(TurnDamageClassifier.caseOf(turn, isExpected, loss)).isEqualTo(expected);
        assertThat(TurnDamageClassifier.classify(turn, ofException, loss)).isEqualTo(end);
    }

    enum Thrown {
        UNCHECKED,
        CHECKED,
        ERROR,
        INTERRUPTED,
        RETRY_LATER,
        UNKNOWN_COMMIT;

        Throwable create() {
            return switch (this) {
                case UNCHECKED -> new IllegalStateException();
                case CHECKED -> new IOException();
                case ERROR -> new AssertionError();
                case INTERRUPTED -> new InterruptedException();
                case RETRY_LATER -> new RetryLaterException("busy");
                case UNKNOWN_COMMIT -> new UnknownCommitException("no answer", new IOException());
            };
        }
    }

    private record Turn(WorkKind work, Stage stage, Throwable failure, String facts) implements FailedTurn {

        private boolean has(String fact) {
            return Set.of(facts.split(" ", -1)).contains(fact);
        }

        @Override
        public ExceptionRules rules() {
            ChildClass entity = new ChildClass(ChildClass.PLAIN.declared(), true, false, Set.of(), true, true, false);
            return new ExceptionRules(
                    has("job") ? Subject.JOB : Subject.CHILD,
                    has("entity") ? entity : ChildClass.PLAIN,
                    Set.of(),
                    CallRules.plain(getClass().getClassLoader(), Set.of(), new PlainCodec()));
        }

        @Override
        public @Nullable Method method() {
            return null;
        }

        @Override
        public boolean hasOwnTransaction() {
            return stage != Stage.NONE;
        }

        @Override
        public boolean isConflictOrOutage(boolean expected, boolean chosen) {
            return has("conflict") && !chosen;
        }

        @Override
        public Job.@Nullable Decision decisionOfJob() {
            return has("runsAgain") || has("failed") ? new Job.Decision((Exception) failure, has("runsAgain")) : null;
        }

        @Override
        public boolean wasRefused() {
            return has("refused");
        }

        @Override
        public boolean isInNoRollbackFor() {
            return has("noRollbackFor");
        }

        @Override
        public boolean hasCommittedApart() {
            return has("committedApart");
        }

        @Override
        public boolean cameAfterCommit() {
            return has("afterCommit");
        }

        @Override
        public boolean meetsSetback() {
            return has("setback");
        }

        @Override
        public boolean isObstructedRun() {
            return has("obstructed");
        }

        @Override
        public boolean reachesRunLimit() {
            return has("limit");
        }

        @Override
        public boolean wasInterrupted() {
            return has("interrupted");
        }

        @Override
        public boolean hasCrashed() {
            return has("crashed");
        }

        @Override
        public boolean isOfUnconfirmedSave() {
            return has("unconfirmed");
        }
    }
}
