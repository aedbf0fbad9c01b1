package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.internal.support.Settings;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Whether the cluster can promise that a call takes effect once, and how much a child may remember for that.
 *
 * @param whyUnsafe null unless the settings break the promise
 */
public record OnceRules(int maxBytes, @Nullable String whyUnsafe, Supplier<@Nullable String> search) {

    public static OnceRules of(int maxBytes, Settings settings, boolean stored) {
        return new OnceRules(maxBytes, unsafeIn(settings, stored), () -> null);
    }

    private static @Nullable String unsafeIn(Settings settings, boolean stored) {
        return stored || settings.backupCount() > 0
                ? null
                : "its receipts would be lost with its node. Raise distributed-supervisor.backup-count, or use a database";
    }

    /** Null unless a node could not read receipts. Called before each use of them. */
    public @Nullable String earlierNodes() {
        return search.get();
    }

    OnceRules inCluster(Supplier<@Nullable String> newSearch) {
        return new OnceRules(maxBytes, whyUnsafe, newSearch);
    }

    /** Refuses what an earlier version cannot handle: a call that takes effect once, or a name with an escaped id. */
    public void requireNodesFor(String child, boolean once) {
        String why = (once && whyUnsafe == null) || child.indexOf('~') >= 0 ? earlierNodes() : null;
        if (why != null) {
            throw new NodeUnavailableException("nothing was sent to child '" + child + "': "
                    + (once ? "the call must take effect once" : "its id has special characters") + ", but " + why);
        }
    }
}
