package io.github.distributedsupervisor.boot.market;

import io.github.distributedsupervisor.RequestKey;
import java.io.IOException;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ResponseStatus;

public interface Cart {

    /** Declared by the interface. */
    class SoldOut extends RuntimeException {}

    @ResponseStatus(code = HttpStatus.CONFLICT)
    class Closed extends RuntimeException {}

    class ClosedForGood extends Closed {}

    /** The article also says what the method does after it has changed the state. */
    void add(String article) throws SoldOut, IOException;

    void addInTransaction(@RequestKey String key, String article) throws SoldOut, IOException;

    String summary();
}
