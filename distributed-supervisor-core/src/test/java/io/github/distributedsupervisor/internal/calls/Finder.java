package io.github.distributedsupervisor.internal.calls;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Lets the simulation look for a child as a channel does. */
public final class Finder {

    /** See {@link Whereabouts.Found}. */
    @SuppressWarnings("ArrayRecordComponent") // results are not compared
    public record Result(
            boolean exists, @Nullable String node, @Nullable String refusal, byte @Nullable [] remains) {}

    private Finder() {}

    public static CompletableFuture<Result> find(RegistryWhereabouts whereabouts, String name, boolean creates) {
        return (creates ? whereabouts.find(name) : whereabouts.findExisting(name))
                .thenApplyAsync(
                        found -> new Result(found.exists(), found.node(), found.refusal(), found.remains()),
                        Runnable::run);
    }
}
