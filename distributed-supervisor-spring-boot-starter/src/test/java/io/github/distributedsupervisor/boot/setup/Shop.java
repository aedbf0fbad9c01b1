package io.github.distributedsupervisor.boot.setup;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Once;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;

/** Uses each feature that needs the database set-up: a call that takes effect once, SQL in its commit, and a message. */
@EnableAutoConfiguration
class Shop {

    interface Counter {
        @Once
        int order();

        void ship();

        int count();
    }

    @Durable(transactional = true)
    @SupervisedChild(value = "counter", onDemand = true)
    static class CounterChild implements Counter, Child, Stateful<Integer> {
        private final JdbcClient jdbc;
        private ChildContext context;
        private int count;

        CounterChild(JdbcClient jdbc) {
            this.jdbc = jdbc;
        }

        @Override
        public void onStart(ChildContext started) {
            context = started;
        }

        @Override
        @Transactional
        public int order() {
            jdbc.sql("insert into orders (id) values (?)").param(++count).update();
            context.supervisor()
                    .messages()
                    .to("counter", "shipped", Counter.class)
                    .ship();
            return count;
        }

        @Override
        public void ship() {
            count++;
        }

        @Override
        public int count() {
            return count;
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

    static ConfigurableApplicationContext start(List<String> properties) {

        ConfigurableApplicationContext context = new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .properties(properties.toArray(String[]::new))
                .run();
        context.getBean(JdbcClient.class)
                .sql("create table if not exists orders (id int primary key)")
                .update();
        return context;
    }

    static Counter counter(DistributedSupervisor supervisor, String id) {
        return supervisor.entity("counter", id, Counter.class);
    }

    /** Answers each line of its input, which is a question and its number. The arguments are properties. */
    public static void main(String[] arguments) throws IOException {
        DistributedSupervisor supervisor = start(List.of(arguments)).getBean(DistributedSupervisor.class);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            System.out.println(line + " = " + answer(supervisor, line) + ";");
        }
    }

    private static Object answer(DistributedSupervisor supervisor, String question) {
        try {
            if (question.startsWith("order")) {
                return counter(supervisor, "ordered").order();
            }
            return question.startsWith("shipped")
                    ? counter(supervisor, "shipped").count()
                    : supervisor.nodes().size();
        } catch (RuntimeException e) {
            return e;
        }
    }
}
