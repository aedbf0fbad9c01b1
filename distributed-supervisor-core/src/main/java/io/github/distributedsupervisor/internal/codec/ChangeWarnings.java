package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/** Logs changed values and passes them on, each cause at most once in ten minutes. Any thread. */
final class ChangeWarnings implements BiConsumer<String, String> {

    static final long REPEAT_MILLIS = 600_000;

    private static final Logger LOG = LogText.logger(ChangeWarnings.class);

    /** The causes contain names from the network, so their number is limited. */
    private static final int MOST_CAUSES = 1_000;

    private final LongSupplier millis;
    private final BiConsumer<String, String> listener;
    private final Map<String, Long> reportedAt = new HashMap<>();

    ChangeWarnings(LongSupplier millis, BiConsumer<String, String> listener) {
        this.millis = millis;
        this.listener = listener;
    }

    @Override
    public void accept(String type, String why) {
        if (isDue(why)) {
            List<String> children = CurrentChild.waiting();
            String text =
                    children.isEmpty() ? why : why + " (seen in child '" + children.get(children.size() - 1) + "')";
            LOG.warn(
                    "a value does not arrive as it was written: {}. Such a value is refused with"
                            + " distributed-supervisor.defaults=v0.3 or strict-values=true",
                    text);
            listener.accept(type, text);
        }
    }

    private synchronized boolean isDue(String why) {
        long now = millis.getAsLong();
        Long last = reportedAt.get(why);
        if (last != null && now - last < REPEAT_MILLIS) {
            return false;
        }
        reportedAt.values().removeIf(time -> now - time >= REPEAT_MILLIS);
        return reportedAt.size() < MOST_CAUSES && reportedAt.put(why, now) == null;
    }
}
