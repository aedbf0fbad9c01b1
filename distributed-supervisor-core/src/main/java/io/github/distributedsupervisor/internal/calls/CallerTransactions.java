package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.ThreadTransaction;
import io.github.distributedsupervisor.internal.bridge.TransactionOfTest;
import io.github.distributedsupervisor.internal.calls.content.ChildMethods;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.classes.TransactionAnnotation;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses to send anything to an entity from a transaction that may write. The entity would keep its change after a
 * rollback, and may need the locks of that transaction. Used on the caller's thread.
 *
 * @param runsElsewhere whether another node has a type. If this node lacks it, only the caller's interface is known
 */
public record CallerTransactions(ThreadTransaction thread, ChildTypes types, Predicate<String> runsElsewhere) {

    /**
     * Throws an exception unless the message may be sent.
     *
     * @param api the interface of the caller; null for a plain message
     * @param signature names the method of the interface
     */
    public void check(String child, Envelope.Kind kind, @Nullable Class<?> api, Supplier<String> signature) {
        String transaction = TransactionOfTest.ofApplication(thread.writingTransaction());
        if (transaction == null) {
            return;
        }
        Class<?> type = types.classOfEntity(child);
        if (type == null ? !isOfUnknownType(child) : !isEntity(ChildClass.of(type))) {
            return;
        }
        Class<?> annotated = type != null ? type : api;
        if (annotated != null
                && methodOf(annotated, kind, signature)
                        .filter(method -> TransactionAnnotation.isReadOnly(annotated, method))
                        .isPresent()) {
            return;
        }
        boolean takesMessages = type == null || ChildClass.of(type).transactional();
        throw new IllegalStateException("nothing was sent to the entity '" + EntityName.readable(child)
                + "', because a rollback of "
                + (transaction.isEmpty() ? "the current transaction" : "the transaction " + transaction)
                + " could not take its change back. "
                + (takesMessages ? "Send it a durable message with supervisor.messages(), or call" : "Call")
                + " it before or after the transaction. If its method only reads, put @Transactional(readOnly = true) on that"
                + (type == null ? " method of the interface, because this process lacks the class" : " method"));
    }

    private static boolean isEntity(ChildClass type) {
        return type.entity() || type.transactional();
    }

    private boolean isOfUnknownType(String child) {
        String type = MessageTable.typeOf(child);
        return !type.isEmpty() && !types.knows(type) && runsElsewhere.test(type);
    }

    private static Optional<Method> methodOf(Class<?> type, Envelope.Kind kind, Supplier<String> signature) {
        String wanted = switch (kind) {
            case CALL -> "onCall(java.lang.Object)";
            case CAST -> "onCast(java.lang.Object)";
            case SEND -> "onMessage(java.lang.Object)";
            case INVOKE, INVOKE_ONCE, INVOKE_CAST, SUBSCRIBE, STREAM_SIGNAL -> signature.get();
        };
        return Stream.of(type.getMethods())
                .filter(method -> ChildMethods.signatureOf(method).equals(wanted))
                .findFirst();
    }
}
