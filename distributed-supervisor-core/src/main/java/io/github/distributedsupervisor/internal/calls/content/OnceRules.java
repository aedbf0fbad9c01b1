package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.internal.support.Settings;
import org.jspecify.annotations.Nullable;

/**
 * Whether the cluster can promise that a call takes effect once, and how much a child may remember for that.
 *
 * @param whyUnsafe null unless the settings break the promise
 */
public record OnceRules(int maxBytes, @Nullable String whyUnsafe) {

    public static OnceRules of(Settings settings, boolean stored) {
        return new OnceRules(settings.maxReceiptsSize(), unsafeIn(settings, stored));
    }

    private static @Nullable String unsafeIn(Settings settings, boolean stored) {
        return stored || settings.backupCount() > 0
                ? null
                : "its receipts would be lost with its node. Raise distributed-supervisor.backup-count, or use a database";
    }
}
