package io.github.distributedsupervisor.boot.market;

import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@SupervisedEntity(value = "cart", expireAfter = "30d")
public class CartChild extends EntityChild<List<String>> implements Cart {

    private final Orders orders;
    private final ApplicationEventPublisher events;

    public CartChild(Orders orders, ApplicationEventPublisher events) {
        super(new ArrayList<>());
        this.orders = orders;
        this.events = events;
    }

    /** Does not call the method of its superclass. */
    @Override
    public void onStart(ChildContext context) {
        if (id().startsWith("closed")) {
            throw new Closed();
        }
    }

    @Override
    public void add(String article) throws IOException {
        state().add(article);
        events.publishEvent(new Listeners.Placed(id(), article));
        switch (article) {
            case "declared" -> throw new SoldOut();
            case "annotated" -> throw new ClosedForGood();
            case "402" -> throw new TooDear(7);
            case "400" -> throw new Invalid();
            case "404" -> throw new ResponseStatusException(HttpStatus.NOT_FOUND);
            case "502" -> throw new ResponseStatusException(HttpStatus.BAD_GATEWAY);
            case "checked" -> throw new IOException("checked");
            case "sql" -> orders.insert(id());
            case "service" -> orders.insertInTransaction(id());
            case "caught" -> orders.tryToInsert(id());
            case "independent" -> orders.insertAlone(id());
            case "read" -> orders.count(id());
            case "message" -> messages().to(Cart.class, id()).add("sent");
            default -> {}
        }
    }

    @Override
    @Transactional
    public void addInTransaction(String key, String article) throws IOException {
        add(article);
    }

    @Override
    public void remove(String key, String article) {
        if (!state().remove(article)) {
            throw new Closed();
        }
    }

    @Override
    @Transactional
    public void removeInTransaction(String key, String article) {
        remove(key, article);
    }

    @Override
    @Transactional
    public void addLast(String key, String article) {
        state().add(article);
    }

    @Override
    public Flux<String> closedStream() {
        return Flux.just("tea").concatWith(closedMono());
    }

    @Override
    public Mono<String> closedMono() {
        return Mono.error(new Closed());
    }

    @Override
    public String summary() {
        return String.join(", ", state());
    }
}
