package io.github.distributedsupervisor.internal.support;

import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.EntityName;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores which child the current thread runs and which children wait for it. Calls use this to detect deadlocks: a
 * child must not wait for itself, directly or through others.
 */
public final class CurrentChild {

    // one object per thread is reused: setting and removing the value for each message measurably slows calls down
    private static final ThreadLocal<CurrentChild> CURRENT = ThreadLocal.withInitial(CurrentChild::new);

    private String name = "";
    private List<String> callers = List.of();

    private InTransaction transaction = InTransaction.NO;
    private @Nullable List<Runnable> outgoing;

    private @Nullable ChildContext ofNew;
    private boolean listener;

    /** Whether the thread holds a connection for the transaction of a turn. */
    public enum InTransaction {
        NO,
        /** The advice outside the transaction runs. */
        AROUND,
        OPEN,
        /** The listeners of the transaction run. */
        ENDED
    }

    private CurrentChild() {}

    public static void set(InTransaction now) {
        CURRENT.get().transaction = now;
    }

    /** Gives a turn of a transactional child the inserts of the durable messages that it sends outside a transaction. */
    public static void collect(@Nullable List<Runnable> inserts) {
        CURRENT.get().outgoing = inserts;
    }

    /** Null outside such a turn. */
    public static @Nullable List<Runnable> outgoing() {
        return CURRENT.get().outgoing;
    }

    /** The context of the child that this thread is starting; null for none. */
    public static @Nullable ChildContext contextOfNew() {
        return CURRENT.get().ofNew;
    }

    /** Holds until {@link #leave}. */
    public void starts(ChildContext context) {
        ofNew = context;
    }

    /** Empty when the thread runs no child. */
    public static String name() {
        return CURRENT.get().name;
    }

    public static InTransaction transaction() {
        return CURRENT.get().transaction;
    }

    /**
     * Refuses a message or request from the transaction of a turn. It would not roll back. And a child that is waited for
     * may need the connection or the locks of this thread, which the database cannot see.
     */
    public static void requireNoTransaction(String receiver, boolean waits) {
        CurrentChild current = CURRENT.get();
        if (current.transaction == InTransaction.OPEN) {
            throw new IllegalStateException(
                    describe(current.name) + " must not send anything to child '" + EntityName.readable(receiver)
                            + "' from its transaction, because a rollback could not take that back. Send a durable"
                            + " message, with "
                            + (current.listener
                                    ? "supervisor.messages()"
                                    : "context.supervisor().messages(). A job that calls a worker, or only reads, can instead"
                                            + " have @OncePerCluster(transactional = false). A worker whose SQL need not commit"
                                            + " with its state can have @Durable(separateSql = true)"));
        }
        if (current.transaction == InTransaction.ENDED && waits) {
            throw new IllegalStateException(
                    describe(current.name) + " must not wait for child '" + EntityName.readable(receiver)
                            + "' in a listener of its transaction, which still holds its connection. Send a durable message"
                            + " instead, or make the call in a @DurableEventListener without @Transactional");
        }
    }

    /**
     * The children that are blocked while this thread waits, the current one last. Empty when the thread runs no child.
     */
    public static List<String> waiting() {
        CurrentChild current = CURRENT.get();
        if (current.name.isEmpty()) {
            return List.of();
        }
        List<String> chain = new ArrayList<>(current.callers);
        chain.add(current.name);
        return List.copyOf(chain);
    }

    /** Marks the thread as running a child. Call {@link #leave} on the result afterwards. */
    public static CurrentChild enter(String name, List<String> callers) {
        CurrentChild current = CURRENT.get();
        current.name = name;
        current.callers = callers;
        return current;
    }

    /** Like {@link #enter}, for the child of a durable listener. */
    public static CurrentChild enterListener(String child) {
        CurrentChild current = enter(child, List.of());
        current.listener = true;
        return current;
    }

    public static boolean isListener() {
        return CURRENT.get().listener;
    }

    /** Names the child that this thread runs, in the words of the application. */
    public static String describe(String child) {
        return isListener() ? describeListener(child) : "child '" + EntityName.readable(child) + "'";
    }

    public static String describeListener(String child) {
        return "durable listener '" + child.substring(0, child.indexOf(':')) + "'";
    }

    public void leave() {
        listener = false;
        ofNew = null;
        name = "";
        callers = List.of();
    }
}
