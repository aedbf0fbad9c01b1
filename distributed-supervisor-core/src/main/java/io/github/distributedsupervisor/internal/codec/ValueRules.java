package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.support.EventDispatcher;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.function.BiConsumer;

/**
 * What a codec does with a value that changes, or that is too large.
 *
 * @param strict whether a value that changes is refused
 * @param changes gets the class name and the explanation for each change that is not refused
 */
public record ValueRules(boolean strict, SizeLimits limits, BiConsumer<String, String> changes) {

    /** For a codec without a node. It has no size limit, and reports changes in the log only. */
    public static ValueRules standalone(boolean strict) {
        return new ValueRules(strict, SizeLimits.NONE, new ChangeWarnings(() -> 0, (type, why) -> {}));
    }

    public static ValueRules standalone() {
        return standalone(true);
    }

    public static ValueRules ofNode(Settings settings, Time time, EventDispatcher events) {
        return new ValueRules(
                true,
                settings.sizeLimits(),
                new ChangeWarnings(
                        time::millis, (type, why) -> events.dispatch(listener -> listener.valueChanged(type, why))));
    }

    void report(Change change) {
        changes.accept(change.type().getName(), change.why());
    }
}
