package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.ChildId;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.internal.host.ChildDescriptions;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.operations.SavedState;
import java.util.Objects;
import java.util.Optional;

/** Shows and replaces saved states for operators. Runs on the thread of the caller, because {@link StateForms} runs user code. */
record SavedStates(DefaultSupervisor.Parts parts, ChildDescriptions descriptions) {

    Optional<SavedState> read(String name) {
        return Optional.ofNullable(new DirectChange(parts, name, "the read of the state").read())
                .filter(ChildRecord::live)
                .map(record ->
                        forms().describe(record, descriptions.describe(record).status()));
    }

    private StateForms forms() {
        return new StateForms(
                parts.types(),
                parts.context().settings().sizeLimits(),
                parts.directory().localNode().name());
    }

    void replace(String name, String version, Object state) {
        DirectChange change = new DirectChange(parts, name, "the replacement of the state");
        ChildRecord record = change.confirmedRead();
        if (record == null || !record.live()) {
            throw new ChildNotFoundException("there is no child '" + name + "' whose state could be replaced");
        }
        ChildRecord update =
                forms().replaced(record, descriptions.describe(record).status(), version, state);
        Outcome outcome = write(change, record, update);
        FlightRecorder recorder = parts.recorder();
        if (recorder != null) {
            recorder.stateReplaced(new ChildId(name, update.incarnation()));
        }
        change.confirm(Objects.requireNonNull(outcome.current()), outcome.stored());
    }

    /** An attempt that names no other record may have taken effect all the same. Its repetition finds that out. */
    private Outcome write(DirectChange change, ChildRecord record, ChildRecord update) {
        for (boolean first = true; ; first = false) {
            Outcome outcome = change.write(record, update);
            if (outcome.applied()) {
                return outcome;
            }
            if (!ChildRecord.same(outcome.current(), record)) {
                throw first ? forms().changed(record.name()) : change.tooLate("the child has changed after an attempt");
            }
            change.pause("the record was not written");
        }
    }
}
