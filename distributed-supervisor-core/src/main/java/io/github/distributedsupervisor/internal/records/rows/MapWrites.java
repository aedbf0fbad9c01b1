package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.Registry;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Waits for copies from the store into the map. */
public final class MapWrites {

    private static final long PUT_SECONDS = 60;

    private MapWrites() {}

    public static <T> @Nullable T await(CompletableFuture<T> change) throws Exception {
        try {
            return change.get(PUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            // a record on a member without this library can be left out, because its child could not start anyway
            if (!Registry.isOfForeignMember(e)) {
                throw e;
            }
            return null;
        }
    }
}
