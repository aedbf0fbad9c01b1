package io.github.distributedsupervisor.boot.market;

import io.github.distributedsupervisor.RequestKey;
import java.io.IOException;
import org.springframework.http.HttpStatus;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

public interface Cart {

    /** Declared by the interface. */
    class SoldOut extends RuntimeException {}

    @ResponseStatus(code = HttpStatus.CONFLICT)
    class Closed extends RuntimeException {}

    class ClosedForGood extends Closed {}

    class TooDear extends ResponseStatusException {
        final int price;

        TooDear(int price) {
            super(HttpStatus.PAYMENT_REQUIRED, "too dear");
            this.price = price;
        }
    }

    class Invalid extends ErrorResponseException {
        Invalid() {
            super(HttpStatus.BAD_REQUEST);
            getBody().setProperty("field", "article");
        }
    }

    /** The article also says what the method does after it has changed the state. */
    void add(String article) throws SoldOut, IOException;

    void addInTransaction(@RequestKey String key, String article) throws SoldOut, IOException;

    /** Throws {@link Closed} before any change if the article is missing. */
    void remove(@RequestKey String key, String article);

    void removeInTransaction(@RequestKey String key, String article);

    /** Advice outside its transaction throws {@link Closed} after the commit. */
    void addLast(@RequestKey String key, String article);

    Flux<String> closedStream();

    Mono<String> closedMono();

    String summary();
}
