package io.github.distributedsupervisor.test.entities;

import io.github.distributedsupervisor.Once;
import io.github.distributedsupervisor.RequestKey;
import java.io.Serial;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

interface Cart {

    @Once
    int add(String article);

    @Once
    CompletableFuture<Integer> addAsync(String article);

    int addPlainly(String article);

    int addAll(@RequestKey String key, Set<String> articles) throws SoldOut;

    @Once
    int addForAnHour(@RequestKey(keepFor = "1h") UUID key);

    /** Adds an article, and then does what the text says. */
    CompletableFuture<String> addAnd(@RequestKey String key, String action);

    List<String> checkOut(@RequestKey String key);

    @Once
    int abandon();

    void endIn(Duration delay);

    void finishWaiting();

    List<String> articles();

    String id();

    final class SoldOut extends Exception {

        @Serial
        private static final long serialVersionUID = 1L;

        final int inCart;

        SoldOut(int inCart) {
            super("sold out");
            this.inCart = inCart;
        }
    }
}
