package io.github.distributedsupervisor.boot.local;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.transaction.annotation.Transactional;

/** An application whose children do what a test without a cluster must get right. */
@EnableScheduling
@EnableAutoConfiguration
@Configuration(proxyBeanMethods = false)
@Import({Depot.Stock.class, Depot.Mails.class})
class Depot {

    interface Sender {
        void send(String text);
    }

    interface Order {
        int take(int amount) throws SoldOut;

        int taken();

        int look();

        void takeWithoutTransaction();

        void breakSql();

        void expireLater();

        String whoAsks();

        int ask(String other);

        int askBack(String other);

        CompletableFuture<String> later();

        CompletableFuture<String> never();
    }

    static class SoldOut extends RuntimeException {}

    record Taken(String order) {}

    static class Stock {
        @Autowired
        JdbcTemplate jdbc;

        @Autowired
        ApplicationEventPublisher events;

        @Autowired
        void createTable() {
            jdbc.execute("create table if not exists depot (amount int)");
        }

        @Transactional
        int amount() {
            return jdbc.queryForObject("select coalesce(sum(amount), 0) from depot", Integer.class);
        }

        @Transactional
        void add(int amount) {
            jdbc.update("insert into depot values (?)", amount);
        }

        @Transactional
        void publishAndFail() {
            events.publishEvent(new Taken("never"));
            throw new SoldOut();
        }

        @Scheduled(fixedRate = 1_000)
        @OncePerCluster("refill")
        @Transactional
        void refill() {
            add(100);
        }
    }

    static class Mails {
        @Autowired
        Sender sender;

        @DurableEventListener(value = "mail", rate = "50/s")
        void on(Taken event) {
            sender.send("taken " + event.order());
        }

        @Scheduled(cron = "@daily")
        @OncePerCluster("report")
        void report() {
            sender.send("report");
        }
    }

    @Bean
    ChildSpec declared() {
        return ChildSpec.of("order").name("main");
    }

    @SupervisedEntity(value = "order", expireAfter = "30d")
    static class OrderChild extends EntityChild<Integer> implements Order {
        @Autowired
        Stock stock;

        @Autowired
        Sender sender;

        @Autowired
        JdbcTemplate jdbc;

        @Autowired
        ApplicationEventPublisher events;

        OrderChild() {
            super(0);
        }

        @Override
        @Transactional
        public int take(int amount) {
            setState(state() + amount);
            stock.add(-amount);
            events.publishEvent(new Taken(id()));
            if (stock.amount() < 0) {
                throw new SoldOut();
            }
            return stock.amount();
        }

        @Override
        public void onStop(StopReason reason) {
            if (state() > 0) {
                sender.send("stopped");
            }
        }

        @Override
        public CompletableFuture<String> never() {
            return new CompletableFuture<>();
        }

        @Override
        public int taken() {
            return state();
        }

        @Override
        public int look() {
            return stock.amount();
        }

        @Override
        public void takeWithoutTransaction() {
            stock.add(-1);
        }

        @Override
        @Transactional
        public void breakSql() {
            stock.add(-1);
            jdbc.update("insert into depot values (1 / 0)");
        }

        @Override
        public void expireLater() {
            context().remind("expiry", Duration.ofHours(1));
        }

        @Override
        public void onSchedule(Due due) {
            sender.send("expired " + id());
        }

        @Override
        public String whoAsks() {
            return Thread.currentThread().getName() + " "
                    + SecurityContextHolder.getContext().getAuthentication();
        }

        @Override
        public int ask(String other) {
            return context().supervisor().entity(Order.class, other).take(1);
        }

        @Override
        public int askBack(String other) {
            return context().supervisor().entity(Order.class, other).ask(id());
        }

        @Override
        public CompletableFuture<String> later() {
            return CompletableFuture.supplyAsync(
                    () -> "done", CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS));
        }
    }
}
