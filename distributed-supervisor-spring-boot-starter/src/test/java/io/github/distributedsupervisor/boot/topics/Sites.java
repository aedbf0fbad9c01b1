package io.github.distributedsupervisor.boot.topics;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.Topic;
import io.github.distributedsupervisor.boot.TopicFlux;
import io.github.distributedsupervisor.boot.web.ServerSentEvents;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;

/** The application of the page on topics. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({Sites.LimitService.class, Sites.LimitCache.class, Sites.LimitController.class})
class Sites {

    static final String TENANT_KEY =
            "distributed-supervisor.tenant-key=io.github.distributedsupervisor.boot.topics.Sites.TENANT";

    static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    record Limit(int amperes) {}

    record Notice(String text) {}

    @Service
    static class LimitService {
        private final DistributedSupervisor supervisor;
        private final JdbcTemplate jdbc;

        LimitService(DistributedSupervisor supervisor, JdbcTemplate jdbc) {
            this.supervisor = supervisor;
            this.jdbc = jdbc;
            jdbc.execute("create table if not exists site (id varchar(40), amperes int)");
        }

        Topic<Limit> topicOf(String site) {
            return supervisor.topic("limits/" + site, Limit.class);
        }

        @Transactional
        public void change(String site, Limit limit) {
            jdbc.update("update site set amperes = ? where id = ?", limit.amperes(), site);
            topicOf(site).publish(limit);
        }

        Limit load(String site) {
            return new Limit(jdbc.queryForObject("select amperes from site where id = ?", Integer.class, site));
        }

        void create(String site) {
            jdbc.update("insert into site values (?, 32)", site);
        }
    }

    /** Subscribes while the application starts, without a tenant. */
    static class LimitCache {
        final Queue<Object> heard = new ConcurrentLinkedQueue<>();
        final Topic<Notice> notices;

        LimitCache(DistributedSupervisor supervisor) {
            notices = supervisor.topic("notices", Notice.class).sharedByTenants();
            notices.subscribe(heard::add);
        }
    }

    @RestController
    record LimitController(LimitService limits) {
        @GetMapping("/sites/{site}/limits")
        Flux<ServerSentEvent<Object>> limits(@PathVariable String site) {
            return ServerSentEvents.of(TopicFlux.of(limits.topicOf(site), () -> limits.load(site)));
        }

        @GetMapping("/sites/{site}/changes")
        Flux<ServerSentEvent<Object>> changes(@PathVariable String site) {
            return ServerSentEvents.of(limits.topicOf(site));
        }
    }

    interface Charger {
        int amperes();
    }

    @SupervisedChild(value = "charger", onDemand = true)
    static class ChargerChild implements Charger, Child {
        private final LimitService limits;
        private Limit limit;

        ChargerChild(LimitService limits) {
            this.limits = limits;
        }

        @Override
        public void onStart(ChildContext context) {
            String site = context.id();
            Runnable load = () -> limit = limits.load(site);
            context.subscribe(limits.topicOf(site), next -> limit = next, load);
            load.run();
        }

        @Override
        public int amperes() {
            return limit.amperes();
        }
    }

    interface Site {
        void limit(int amperes);

        void limitWithSql(int amperes);
    }

    /** Publishes before it checks. */
    @SupervisedEntity("site")
    static class SiteEntity extends EntityChild<Integer> implements Site {
        private final LimitService limits;

        SiteEntity(LimitService limits) {
            super(0);
            this.limits = limits;
        }

        @Override
        public void limit(int amperes) {
            setState(amperes);
            limits.topicOf(context().id()).publish(new Limit(amperes));
            check(amperes);
        }

        @Override
        @Transactional
        public void limitWithSql(int amperes) {
            setState(amperes);
            limits.change(context().id(), new Limit(amperes));
            check(amperes);
        }

        private static void check(int amperes) {
            if (amperes < 0) {
                throw new IllegalArgumentException("a limit must not be negative");
            }
        }
    }
}
