package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Counts, and saves the count before it answers. */
@Durable(false)
public final class LedgerChild implements Child, Stateful<Long> {

    private long count;
    private @Nullable ChildContext context;

    @Override
    public void onStart(ChildContext newContext) {
        context = newContext;
    }

    @Override
    public Object onCall(Object message) {
        switch ((String) message) {
            case "add" -> {
                count++;
                Objects.requireNonNull(context).checkpoint();
            }
            case "crash" -> throw new IllegalStateException("as told");
            default -> {}
        }
        return count;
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
