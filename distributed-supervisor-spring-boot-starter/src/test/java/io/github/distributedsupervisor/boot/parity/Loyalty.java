package io.github.distributedsupervisor.boot.parity;

import io.github.distributedsupervisor.Cast;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.MDC;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.RequestContextHolder;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** An application with the mistakes that a test must not hide. */
@EnableScheduling
@EnableAutoConfiguration
@Configuration(proxyBeanMethods = false)
@Import({Loyalty.Buyers.class, Loyalty.Background.class, Loyalty.Web.class})
class Loyalty {

    static final ThreadLocal<String> TENANT = new InheritableThreadLocal<>();

    /** Lets a test say what the entity does in its turn. */
    static final AtomicReference<Supplier<?>> WORK = new AtomicReference<>();

    static String threadLocals() {
        var locale = LocaleContextHolder.getLocaleContext();
        var user = SecurityContextHolder.getContext().getAuthentication();
        return "tenant=" + TENANT.get() + " locale=" + (locale == null ? null : locale.getLocale())
                + " request=" + (RequestContextHolder.getRequestAttributes() != null)
                + " user=" + (user == null ? null : user.getName()) + " mdc=" + MDC.get("trace");
    }

    interface Reports {
        void saw(String where, Object what);
    }

    interface Card {
        int add(int points);

        int reward();

        void look(String where);

        @Cast
        void glance();

        void remindIn(Duration delay);

        void remindAt(Instant due);

        Map<String, Instant> reminders();

        int count();

        Mono<Integer> countLater();

        void setTimer();

        Flux<Integer> counts();

        int close(@RequestKey String key);

        Mono<Integer> closeLater(@RequestKey String key);

        boolean isPast(Instant deadline);

        String work();

        String workInTransaction();
    }

    record Visited(String card) {}

    @Bean
    Clock clock() {
        return Clock.system(ZoneId.of("Europe/Rome"));
    }

    @Bean
    Clock fixedClock() {
        return Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
    }

    @Bean
    ApplicationRunner seed(DistributedSupervisor supervisor, JdbcTemplate jdbc) {
        return arguments -> {
            jdbc.execute("create table buyer (id varchar(40), points int)");
            supervisor.entity(Card.class, "seed").add(1);
        };
    }

    static class Buyers {
        @Autowired
        JdbcTemplate jdbc;

        @Transactional
        void register(String id, Runnable then) {
            jdbc.update("insert into buyer values (?, 0)", id);
            then.run();
        }

        @Transactional
        void write(Runnable work) {
            work.run();
        }

        @Transactional(readOnly = true)
        void read(Runnable work) {
            work.run();
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        void apart(Runnable work) {
            work.run();
        }

        List<Integer> points(String id) {
            return jdbc.queryForList("select points from buyer where id = ?", Integer.class, id);
        }
    }

    static class Background {
        @Autowired
        Reports reports;

        @DurableEventListener("visits")
        void on(Visited event) {
            reports.saw("listener", threadLocals());
        }

        @Scheduled(cron = "@yearly")
        @OncePerCluster("review")
        void review() {
            reports.saw("job", threadLocals());
        }
    }

    @RestController
    static class Web {
        @Autowired
        DistributedSupervisor supervisor;

        @Autowired
        ApplicationEventPublisher events;

        @PostMapping("/visits")
        String visit() {
            Card card = supervisor.entity(Card.class, "visitor");
            card.look("call");
            card.glance();
            card.remindIn(Duration.ofMillis(1));
            supervisor.messages().to(Card.class, "visitor").look("message");
            events.publishEvent(new Visited("visitor"));
            return threadLocals();
        }
    }

    @SupervisedEntity(value = "card", passivateAfter = "${card.passivate-after:2m}")
    static class CardChild extends EntityChild<Integer> implements Card {
        @Autowired
        JdbcTemplate jdbc;

        @Autowired
        Reports reports;

        @Autowired
        Clock clock;

        private transient int unsaved;

        CardChild() {
            super(0);
        }

        @Override
        public void onStart(ChildContext context) throws Exception {
            super.onStart(context);
            if (id().startsWith("trial-")) {
                context.remind("reminder", Duration.ofDays(9));
                context.remind("reminder", Duration.parse(id().substring("trial-".length())));
                context.cancelReminder("moved");
                context.remind("moved", Duration.ofDays(1));
            }
        }

        @Override
        public int add(int points) {
            setState(state() + points);
            return state();
        }

        @Override
        @Transactional
        public int reward() {
            return jdbc.update("update buyer set points = points + 10 where id = ?", id());
        }

        @Override
        public void look(String where) {
            reports.saw(where, threadLocals());
            reports.saw("count", count());
        }

        @Override
        public void glance() {
            look("cast");
        }

        @Override
        public void remindIn(Duration delay) {
            count();
            context().remind("reminder", delay);
        }

        @Override
        public void remindAt(Instant due) {
            context().remind("reminder", due);
        }

        @Override
        public Map<String, Instant> reminders() {
            return new HashMap<>(context().reminders());
        }

        @Override
        public void onSchedule(Due due) {
            look(due.name());
        }

        @Override
        public int count() {
            return ++unsaved;
        }

        @Override
        public Mono<Integer> countLater() {
            return Mono.just(count()).delayElement(Duration.ofMillis(1));
        }

        @Override
        public void setTimer() {
            context().scheduleAtFixedRate(Duration.ofSeconds(9), Duration.ofSeconds(9), () -> {});
        }

        @Override
        public Flux<Integer> counts() {
            return Flux.just(count()).delayElements(Duration.ofMillis(1)).concatWith(Flux.never());
        }

        @Override
        public int close(String key) {
            context().terminate();
            return state();
        }

        @Override
        public Mono<Integer> closeLater(String key) {
            return Mono.just(close(key));
        }

        @Override
        public boolean isPast(Instant deadline) {
            return !clock.instant().isBefore(deadline);
        }

        @Override
        public String work() {
            return String.valueOf(WORK.get().get());
        }

        @Override
        @Transactional
        public String workInTransaction() {
            return work();
        }
    }
}
