package io.github.distributedsupervisor.boot.existing;

import io.github.distributedsupervisor.Cast;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Flux;

/** The shop with all that a client must not run. */
@EnableScheduling
@Import({Shop.class, Office.Jobs.class})
@Configuration(proxyBeanMethods = false)
class Office {

    final AtomicInteger runs = new AtomicInteger();
    final Shop.Order heldFromTheStart;

    Office(DistributedSupervisor supervisor) {
        heldFromTheStart = supervisor.entity(Shop.Order.class, "held");
    }

    static ConfigurableApplicationContext start(List<String> common, String... own) {
        return new SpringApplicationBuilder(Office.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "distributed-supervisor.cluster.port=24700",
                        "distributed-supervisor.store.initialize-schema=always")
                .properties(common.toArray(String[]::new))
                .properties(own)
                .run();
    }

    static List<String> newCluster(List<String> database) {
        return Stream.concat(database.stream(), Stream.of("distributed-supervisor.cluster.name=" + UUID.randomUUID()))
                .toList();
    }

    @Component("jobs")
    static class Jobs {
        @Autowired
        Office office;

        @OncePerCluster
        @Scheduled(fixedDelayString = "1h")
        void report() {
            office.runs.incrementAndGet();
        }

        @OncePerCluster
        @Scheduled(cron = "0 0 0 29 2 *")
        void rarely() {
            office.runs.incrementAndGet();
        }

        @OncePerCluster
        @Transactional
        @Scheduled(cron = "0 0 0 29 2 *")
        void rarelyWithSql() {
            office.runs.incrementAndGet();
        }
    }

    @Bean
    static ChildSpec desk(Environment environment) {
        return ChildSpec.of(DeskChild.class).name(environment.getProperty("desk", "desk"));
    }

    interface Desk {
        @Cast
        void visit();

        int visits();

        Flux<Long> ticks();
    }

    @Durable(false)
    @SupervisedChild("desk")
    static class DeskChild implements Child, Stateful<Integer>, Desk {
        private int visits;

        @Override
        public void visit() {
            visits++;
        }

        @Override
        public int visits() {
            return visits;
        }

        @Override
        public Flux<Long> ticks() {
            return Flux.interval(Duration.ofMillis(100));
        }

        @Override
        public Integer captureState() {
            return visits;
        }

        @Override
        public void restoreState(Integer state) {
            visits = state;
        }
    }
}
