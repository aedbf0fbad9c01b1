package io.github.distributedsupervisor.boot.nosettings;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.boot.once.ScheduledRun;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** README's cart and listener, a job and a durable worker. */
@EnableAutoConfiguration
@EnableScheduling
class Shop {

    @Bean
    Mails mails() {
        return new Mails();
    }

    @Bean
    Invoices invoices() {
        return new Invoices();
    }

    interface Cart {
        void add(String article);

        String summary();

        String checkOut(@RequestKey String key);
    }

    static class CartState {
        final List<String> items = new ArrayList<>();

        String summary() {
            return String.join(", ", items);
        }
    }

    record OrderPlaced(String articles) {}

    @SupervisedEntity(value = "cart", expireAfter = "30d")
    static class CartChild extends EntityChild<CartState> implements Cart {

        private final JdbcClient jdbc;
        private final ApplicationEventPublisher events;

        CartChild(JdbcClient jdbc, ApplicationEventPublisher events) {
            super(new CartState());
            this.jdbc = jdbc;
            this.events = events;
        }

        @Override
        public void add(String article) {
            state().items.add(article);
        }

        @Override
        public String summary() {
            return state().summary();
        }

        @Override
        @Transactional
        public String checkOut(String key) {
            String articles = state().summary();
            jdbc.sql("insert into orders (cart, articles) values (?, ?)")
                    .params(id(), articles)
                    .update();
            events.publishEvent(new OrderPlaced(articles));
            setState(new CartState());
            return articles;
        }
    }

    static class Mails {

        private final List<String> sent = new CopyOnWriteArrayList<>();

        @DurableEventListener("confirmation-mail")
        void send(OrderPlaced event) {
            sent.add(event.articles());
        }

        List<String> sent() {
            return sent;
        }
    }

    static class Invoices {

        private final List<Instant> dueTimes = new CopyOnWriteArrayList<>();

        @Scheduled(cron = "* * * * * *")
        @OncePerCluster
        void sendInvoices() {
            dueTimes.add(ScheduledRun.current().orElseThrow().scheduledFor());
        }

        List<Instant> dueTimes() {
            return dueTimes;
        }
    }

    interface Meter {
        int count();
    }

    @Durable
    @SupervisedChild("meter")
    static class MeterChild implements Meter, Child, Stateful<Integer> {

        private int count;

        @Override
        public int count() {
            return ++count;
        }

        @Override
        public Integer captureState() {
            return count;
        }

        @Override
        public void restoreState(Integer saved) {
            count = saved;
        }
    }
}
