package io.github.distributedsupervisor;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Keeps a count, also when it moves. Static fields count its instances on all nodes of this JVM. */
@SupervisedChild("counter")
@Durable(false)
public class CounterChild implements Child, Stateful<Long> {

    static final Map<String, AtomicInteger> LIVE = new ConcurrentHashMap<>();
    static final Set<String> EVER_TWO = ConcurrentHashMap.newKeySet();

    private long count;
    private @Nullable ChildContext context;
    private AtomicInteger live = new AtomicInteger();

    static void forgetInstances() {
        LIVE.clear();
        EVER_TWO.clear();
    }

    @Override
    public void onStart(ChildContext newContext) {
        context = newContext;
        String key = newContext.name();
        live = LIVE.computeIfAbsent(key, each -> new AtomicInteger());
        if (live.incrementAndGet() > 1) {
            EVER_TWO.add(key);
        }
    }

    @Override
    public Object onCall(Object message) {
        if (message.equals("increment")) {
            return ++count;
        }
        if (message.equals("checkpoint")) {
            context.checkpoint();
        }
        if (message.equals("crash")) {
            throw new IllegalStateException("as told");
        }
        return message.equals("incarnation") ? context.incarnation() : count;
    }

    @Override
    public void onStop(StopReason reason) {
        live.decrementAndGet();
    }

    @Override
    public Long captureState() {
        return count;
    }

    @Override
    public void restoreState(Long state) {
        count = state;
    }
}
