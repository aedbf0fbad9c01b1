package io.github.distributedsupervisor.internal.presence;

import io.github.distributedsupervisor.internal.bridge.TenantNames;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The registered names of this node for which the records could not say whether a child has them. It asks again when they
 * can. On the thread of the {@link Tracker}.
 */
final class UncheckedNames {

    private static final int AT_ONCE = 100;

    private final Tracker.Children children;
    private final Executor thread;
    private final Consumer<String> taken;
    private final Set<String> names = new LinkedHashSet<>();
    private int open;
    private boolean failed;

    /** @param taken hears each name that belongs to a child */
    UncheckedNames(Tracker.Children children, Executor thread, Consumer<String> taken) {
        this.children = children;
        this.thread = thread;
        this.taken = taken;
    }

    void add(String name) {
        names.add(name);
    }

    void remove(String name) {
        names.remove(name);
    }

    /** Goes on until all are checked, or one gets no answer. */
    void check() {
        if (open > 0 || names.isEmpty()) {
            return;
        }
        List<String> next = names.stream().limit(failed ? 1 : AT_ONCE).toList();
        failed = false;
        open = next.size();
        for (String name : next) {
            var unused = children.exists(TenantNames.plainOf(name))
                    .whenCompleteAsync((exists, failure) -> answered(name, exists), thread);
        }
    }

    private void answered(String name, @Nullable Boolean exists) {
        boolean waited = names.remove(name);
        if (exists == null) {
            failed = true;
            if (waited) {
                names.add(name); // behind the others, which may get an answer
            }
        } else if (exists && waited) {
            taken.accept(name);
        }
        if (--open == 0 && !failed) {
            check();
        }
    }
}
