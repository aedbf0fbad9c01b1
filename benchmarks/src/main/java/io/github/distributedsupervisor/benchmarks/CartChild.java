package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A cart of {@link SupervisedCarts}. A time as its message sets a reminder. */
@Durable
@SupervisedChild(value = "cart", onDemand = true, passivateAfter = "${carts.idle:1s}")
public class CartChild implements Child, Stateful<byte[]> {

    static final AtomicInteger REMINDED = new AtomicInteger();
    static final AtomicLong LATEST_MILLIS = new AtomicLong();

    private static final long PROCESS = ProcessHandle.current().pid();

    private @Nullable ChildContext context;
    private byte[] content = Carts.content();

    @Override
    public void onStart(ChildContext started) {
        context = started;
    }

    @Override
    public Object onCall(Object message) {
        if (message instanceof Instant due) {
            Objects.requireNonNull(context).remind("abandoned", due);
        }
        content[0]++;
        return PROCESS;
    }

    @Override
    public void onSchedule(Due due) {
        content[1]++;
        REMINDED.incrementAndGet();
        LATEST_MILLIS.accumulateAndGet(
                Duration.between(due.scheduledFor(), due.firedAt()).toMillis(), Math::max);
    }

    @Override
    public byte[] captureState() {
        return content;
    }

    @Override
    public void restoreState(byte[] state) {
        content = state;
    }
}
