package io.github.distributedsupervisor.compatibility.plainspring;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.aspectj.lang.ProceedingJoinPoint;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** What one call does in its method, its advice and its callbacks. The call names it by its id. */
final class Script {

    private static final Map<String, Script> ALL = new ConcurrentHashMap<>();

    /** The script that this thread has begun last. Callbacks find it here, wherever the transaction ends. */
    static final ThreadLocal<Script> CURRENT = new ThreadLocal<>();

    interface Advice {
        Object around(ProceedingJoinPoint call) throws Throwable;
    }

    final String id = UUID.randomUUID().toString();
    final List<String> trace = new CopyOnWriteArrayList<>();

    /** When each run of the method began, in epoch millis. */
    final List<Long> runs = new CopyOnWriteArrayList<>();

    /** Whether it runs in a {@code @SupervisedEntity}, and publishes events instead of sending messages. */
    volatile boolean annotations;

    volatile Callable<Object> method = () -> "done";
    volatile Advice advice = ProceedingJoinPoint::proceed;
    volatile Consumer<Point> everywhere = point -> {};
    private final Map<Point, Runnable> actions = new ConcurrentHashMap<>();

    Script() {
        ALL.put(id, this);
    }

    static Script of(String id) {
        return ALL.get(id);
    }

    @SuppressWarnings("unchecked") // as Kotlin and Lombok do
    static <E extends Throwable> void throwUndeclared(Throwable any) throws E {
        throw (E) any;
    }

    void at(Point point, Runnable action) {
        actions.put(point, action);
    }

    static void reach(Point point) {
        reach(point, "");
    }

    static void reach(Point point, Object detail) {
        Script script = CURRENT.get();
        if (script != null) {
            script.trace.add(
                    point + " " + detail + " " + TransactionSynchronizationManager.isActualTransactionActive());
            script.everywhere.accept(point);
            script.actions.getOrDefault(point, () -> {}).run();
        }
    }
}
