package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.RegistrySerialization;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** Waits for copies from the store into the map. */
final class MapWrites {

    private static final long PUT_SECONDS = 60;

    private MapWrites() {}

    static void awaitAll(List<CompletableFuture<Outcome>> changes) {
        try {
            for (CompletableFuture<Outcome> change : changes) {
                await(change);
            }
        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new IllegalStateException("the map of the records does not answer", e);
        }
    }

    private static void await(CompletableFuture<Outcome> change) throws Exception {
        try {
            change.get(PUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            // a record on a member without this library can be left out, because its child could not start anyway
            if (!RegistrySerialization.isOfForeignMember(e)) {
                throw e;
            }
        }
    }
}
