package io.github.distributedsupervisor.internal.turn.work;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.internal.bridge.RetryRules;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.calls.content.ChildMethods;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Rejection;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.calls.content.UncallableException;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.Attempt;
import io.github.distributedsupervisor.internal.turn.Work;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.rules.EndOfTurn;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.End;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.WorkKind;
import io.github.distributedsupervisor.internal.turn.state.EntityOwner;
import io.github.distributedsupervisor.internal.turn.state.OnceCalls;
import io.github.distributedsupervisor.internal.turn.state.UnprovenKeys;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The turn in which a child makes an {@link Attempt} at a durable message. After any exception it rolls back. */
public final class MessageTurn implements Work {

    private final InstanceParts parts;
    private final OnceCalls once;
    private final EntityOwner owner;
    private final OrderedReader reader;
    private final Attempt attempt;

    /** Whether it is deleted without running, because it was withdrawn, its key is known, or an earlier child has sent it to itself. */
    private boolean duplicate;

    /** Whether its method has run without a transaction, and so may have acted on another system. */
    private boolean withoutTransaction;

    /** Null until the turn has ended, and for a duplicate. */
    private @Nullable EndOfTurn turn;

    /** Null unless it has a request key. */
    private OnceCalls.@Nullable Begun receipt;

    /** Why this version of the application cannot handle it. A later one may. */
    private @Nullable Throwable unreadable;

    /** Null if it cannot be handled here. */
    private @Nullable Method method;

    private @Nullable Object[] call = {};

    public MessageTurn(InstanceParts parts, OnceCalls once, EntityOwner owner, OrderedReader reader, Attempt attempt) {
        this.parts = parts;
        this.once = once;
        this.owner = owner;
        this.reader = reader;
        this.attempt = attempt;
        try {
            findMethod();
        } catch (Throwable e) {
            parts.ending().reportIfFatal(e);
            unreadable = e;
        }
    }

    private void findMethod() throws IOException {
        Child child = parts.child().get();
        Class<?> type = parts.child().classOf(child);
        @Nullable Object[] arguments = attempt.read();
        String signature = attempt.content().signature();
        Method found = ChildMethods.of(child.getClass()).findStored(signature, arguments, type);
        if (found == null || found.getReturnType() != void.class) {
            throw new UncallableException(
                    type.getName() + " has no void method " + signature
                            + " in its interfaces. Deploy a version that has"
                            + " it, or discard the message. If only its name has changed, put @FormerName on its successor",
                    null);
        }
        call = ChildMethods.storedCall(found, arguments);
        method = found;
    }

    @Override
    public WorkKind kind() {
        return WorkKind.MESSAGE;
    }

    public boolean hasRun() {
        return turn != null || unreadable != null;
    }

    public boolean wasDuplicate() {
        return duplicate;
    }

    @Override
    public Attempt attempt() {
        return attempt;
    }

    public String key() {
        return attempt.content().key().toString();
    }

    @Override
    public @Nullable Method method() {
        return method;
    }

    @Override
    public boolean mayShareCommit() {
        return turn != null && receipt == null && reader.mayShareCommit();
    }

    @Override
    public void putBack() {
        reader.putBack();
    }

    @Override
    public Admission admit(boolean inTransaction) {
        StoredMessage message = attempt.message();
        if (MessageContent.isToItself(message) && !reader.reception.life().equals(MessageContent.onlyFor(message))) {
            duplicate = true;
            return Admission.ANSWERED;
        }
        if (method != null && !reader.announce(attempt)) {
            return Admission.SKIPPED;
        }
        try {
            if (method != null) {
                return admitReadable(attempt.content().headers(), inTransaction);
            }
        } catch (RuntimeException e) {
            unreadable = e;
        }
        return skip(attempt.putOff(LogText.explain(Objects.requireNonNull(unreadable))));
    }

    private Admission admitReadable(Map<String, String> headers, boolean inTransaction) {
        if (attempt.isWithdrawn()) {
            duplicate = true;
            return skip(Attempt.Row.SET_ASIDE);
        }
        attempt.enter(parts.child().contexts(), List.of(attempt));
        String refusal = owner.refusalOf(headers);
        if (refusal != null) {
            return skip(attempt.refuse(RetryRules.ITS_RECEIVER + refusal));
        }
        OnceCalls.Verdict verdict = once.admitMessage(call, headers, inTransaction);
        if (verdict instanceof OnceCalls.Answered answered) {
            return withKnownKey(answered.reply());
        }
        receipt = (OnceCalls.Begun) verdict;
        attempt.observe(call, parts.child().maker.type(), parts.link().incarnation());
        return Admission.RUN;
    }

    /** @param reply what a call with this request key would get */
    private Admission withKnownKey(@Nullable Reply reply) {
        if (reply instanceof Reply.Failed failed && failed.type().equals(Rejection.FULL.type())) {
            return skip(attempt.putOff(RetryRules.ITS_RECEIVER + failed.message()));
        }
        if (reply instanceof Reply.Failed failed && !failed.type().equals(Rejection.NOT_KEPT.type())) {
            String why =
                    failed.thrown() == null ? "" : "has answered its request key before with " + failed.type() + ": ";
            return skip(attempt.refuse(RetryRules.ITS_RECEIVER + why + failed.message()));
        }
        duplicate = true;
        return Admission.ANSWERED;
    }

    private Admission skip(Attempt.Row row) {
        reader.failed(row);
        return Admission.SKIPPED;
    }

    @Override
    public @Nullable Object run() throws Throwable {
        Child child = parts.child().get();
        return ChildMethods.of(child.getClass()).invoke(child, call);
    }

    @Override
    public UnprovenKeys unprovenKeys() {
        return receipt == null ? UnprovenKeys.NONE : receipt.unprovenKeys();
    }

    @Override
    public void begins(boolean inTransaction) {
        withoutTransaction = !inTransaction;
    }

    /** A message that has failed leaves its key free, so that an operator can retry it. */
    @Override
    public void ended(EndOfTurn newTurn) {
        turn = newTurn;
        if (receipt != null && newTurn.savesAll()) {
            once.end(receipt, new Reply.Answer(Payload.NULL), newTurn);
        } else if (receipt != null) {
            once.cancel(receipt);
        }
    }

    @Override
    public void finished() {
        if (turn != null && turn.failure() == null && !turn.savesAll()) {
            attempt.endedInRollback();
        } else {
            attempt.ended(turn == null ? null : turn.failure());
        }
        if (turn == null || turn.savesAll()) {
            reader.handled();
        } else {
            failed(turn);
        }
    }

    private void failed(EndOfTurn ended) {
        End end = ended.end();
        boolean cheap = !withoutTransaction
                && end != End.UNKNOWN_COMMIT
                && !ended.obstacle().isCostly();
        if (ended.outcome().caller() == TurnRules.Caller.EXCEPTION) {
            reader.failed(attempt.failedUnexpectedly(Attempt.Failure.of(end, ended.failure(), "", cheap)));
        } else if (ended.outcome().retry() != TurnRules.Retry.BACK_OFF || end == End.RETRY_LATER) {
            reader.failed(attempt.failed(Attempt.Failure.of(end, ended.failure(), "", cheap), true));
        } else if (!parts.ending().wasInterrupted() && parts.owner().outage() == null) {
            // the note delays the next attempt, and shows operators a message that never gets through
            String cause = RetryRules.ITS_RECEIVER + ended.why();
            attempt.failed(new Attempt.Failure(end, ended.failure(), cause, cheap), false);
            reader.readAgain();
        }
    }

    @Override
    public void left() {
        attempt.leave();
    }
}
