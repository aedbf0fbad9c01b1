package io.github.distributedsupervisor.boot.batches;

import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.exception.ChildReplyException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** An application that works in batches. */
@EnableAutoConfiguration
class Warehouse {

    /** What the methods have got, one entry for each call. */
    static final List<List<String>> CALLS = new CopyOnWriteArrayList<>();

    static volatile Consumer<List<String>> duringCall = texts -> {};

    record OrderPlaced(String id) {}

    record Shipped(String id) {}

    interface Shelf {
        void put(String article);

        List<String> articles();
    }

    static class Bookings {

        private final JdbcTemplate jdbc;

        Bookings(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @Transactional
        @DurableEventListener(value = "booking", batchSize = 100)
        void book(List<OrderPlaced> events) {
            events.forEach(event -> jdbc.update("insert into stocked values (?)", event.id()));
            List<String> ids = events.stream().map(OrderPlaced::id).toList();
            events.clear(); // the list is its own
            called(ids);
        }

        @DurableEventListener(value = "notice", batchSize = 10, concurrency = 1, condition = "#a0.id != 'silent'")
        void notice(List<Shipped> events) {
            called(events.stream().map(Shipped::id).toList());
        }
    }

    @SupervisedEntity("shelf")
    static class ShelfChild extends EntityChild<List<String>> implements Shelf {

        ShelfChild() {
            super(new ArrayList<>());
        }

        @Override
        public void put(String article) {
            state().add(article);
            called(List.of(article));
        }

        @Override
        public List<String> articles() {
            return List.copyOf(state());
        }
    }

    static class Refused extends ChildReplyException {
        private static final long serialVersionUID = 1;

        Refused() {
            super("refused");
        }
    }

    private static void called(List<String> texts) {
        CALLS.add(texts);
        duringCall.accept(texts);
    }

    @Bean
    Bookings bookings(JdbcTemplate jdbc) {
        return new Bookings(jdbc);
    }
}
