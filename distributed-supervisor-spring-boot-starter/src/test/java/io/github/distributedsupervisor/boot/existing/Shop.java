package io.github.distributedsupervisor.boot.existing;

import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** An application that has its own tests and image. No bean uses the database before it is called. */
@EnableAutoConfiguration
@Configuration(proxyBeanMethods = false)
@Import({Shop.Sender.class, Shop.Confirmations.class})
class Shop {

    public static void main(String[] arguments) {
        SpringApplication.run(Shop.class, arguments);
    }

    interface Order {
        void mail();

        void ship();

        void touch();

        String append(@RequestKey String key);
    }

    record Paid(String order) {}

    static class Sender {
        final List<String> sent = new CopyOnWriteArrayList<>();

        void send(String order) {
            sent.add(order);
        }
    }

    static class Confirmations {
        @Autowired
        Sender sender;

        @DurableEventListener("confirmation")
        void on(Paid event) {
            sender.send(event.order());
        }
    }

    @SupervisedEntity("order")
    static class OrderChild extends EntityChild<String> implements Order {
        private final Sender sender;
        private final JdbcTemplate jdbc;

        OrderChild(Sender sender, JdbcTemplate jdbc) {
            super("");
            this.sender = sender;
            this.jdbc = jdbc;
        }

        @Override
        public String append(String key) {
            setState(state() + key);
            return state();
        }

        @Override
        public void touch() {
            setState(UUID.randomUUID().toString());
        }

        @Override
        public void mail() {
            sender.send(id());
        }

        @Override
        @Transactional
        public void ship() {
            jdbc.update("update stock set amount = amount - 1");
            mail();
        }
    }
}
