package io.github.distributedsupervisor.boot.mistakes;

import io.github.distributedsupervisor.Cancellable;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.NodeUpEvent;
import io.micrometer.core.instrument.Counter;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import javax.cache.annotation.CacheDefaults;
import javax.cache.annotation.CacheKeyGenerator;
import javax.cache.annotation.CacheResult;
import org.slf4j.Logger;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.Caching;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.web.client.RestClient;
import reactor.core.publisher.Sinks;
import tools.jackson.databind.ObjectMapper;

/** Entities with usual mistakes, and similar ones without. */
final class Entities {

    private Entities() {}

    static class Counting extends EntityChild<Integer> implements IntSupplier {
        Counting() {
            super(0);
        }

        @Override
        public int getAsInt() {
            setState(state() + 1);
            return state();
        }
    }

    static class Tally {
        int sum;
    }

    static class Settings {
        final Tally limits = new Tally();
        List<String> countries = new ArrayList<>(List.of("de"));
    }

    static class Audited extends Counting {
        Instant inherited;
    }

    @SupervisedEntity("forgetful")
    static class Forgetful extends Audited {
        int count;
        final AtomicInteger atomic = new AtomicInteger();
        final Tally tally = new Tally();
        final List<String> lines = new ArrayList<>();
        final Map<String, Tally> byName = new HashMap<>();
        final int[] slots = new int[3];

        @Override
        public void onStart(ChildContext context) {}

        @CacheEvict("makes-a-proxy")
        public void evict() {}
    }

    @SupervisedEntity("own")
    static class OwnState implements Child, Stateful<Tally> {
        Tally state = new Tally();
        String id;
        int calls;

        @Override
        public Tally captureState() {
            return state;
        }

        @Override
        public void restoreState(Tally saved) {
            state = saved;
        }
    }

    @SupervisedEntity("unsaved")
    static class WithoutState implements Child {

        String id;
        final List<String> notes = new ArrayList<>();

        @Override
        public void onStart(ChildContext context) {
            id = context.id();
        }
    }

    static class Shelf {

        final List<String> books;
        final transient Map<String, Integer> counts = new HashMap<>();

        Shelf(List<String> books) {
            this.books = books;
        }
    }

    @SupervisedEntity("library")
    static class Library extends EntityChild<List<Shelf>> {

        Library() {
            super(new ArrayList<>());
        }
    }

    @SupervisedEntity("asking")
    static class AsksForUser implements Child, IntSupplier {

        @Override
        public int getAsInt() {
            return SecurityContextHolder.getContext().getAuthentication() == null ? 0 : 1;
        }
    }

    record Command(@RequestKey String key) {}

    @SupervisedEntity("commanded")
    static class Commanded implements Child, Consumer<List<Command>> {

        @Override
        public void accept(List<Command> commands) {}
    }

    @SupervisedEntity("flushing")
    static class Flushing extends EntityChild<List<String>> implements IntSupplier {

        Flushing() {
            super(new ArrayList<>());
        }

        @Override
        public int getAsInt() {
            state().add("line");
            return state().size();
        }

        @Override
        public void onStop(StopReason reason) {
            if (id().equals("clears")) {
                state().clear();
            }
        }
    }

    @SupervisedEntity("snapshot")
    static class Snapshot implements Child, Stateful<String> {
        String owner;
        int count;

        @Override
        public String captureState() {
            return Integer.toString(count);
        }

        @Override
        public void restoreState(String saved) {
            count = Integer.parseInt(saved);
        }
    }

    @SupervisedEntity(value = "careful", passivateAfter = "", expireAfter = "PT6M")
    static class Careful extends Counting {
        transient int cached;
        final Object lock = new Object();
        final List<String> units = List.of("kg");
        final List<Sinks.Many<String>> readers = new ArrayList<>();
        final List<String> countries;
        final Tally limits;
        Settings settings;
        int max;
        int min;
        Logger log;
        Counter meter;
        RestClient client;
        ObjectMapper mapper;
        JdbcTemplate jdbc;
        Clock clock;
        Cancellable timer;
        ChildContext started;
        Sinks.Many<String> sink;
        SubmissionPublisher<String> publisher;

        @Value("${currency:EUR}")
        String currency;

        Careful(Settings given, @Value("${max:3}") int max) {
            this.settings = given;
            this.countries = given.countries;
            this.limits = given.limits;
            this.max = max;
        }

        @Value("${min:1}")
        void setMin(int value) {
            min = value;
        }

        @Scheduled(fixedRate = 1_000)
        void neverSleeps() {}
    }

    @SupervisedEntity("early")
    static class Early extends Counting implements InitializingBean {
        @Override
        public void afterPropertiesSet() {
            state();
        }
    }

    @SupervisedEntity("triggered")
    static class Triggered extends Counting implements ApplicationListener<PayloadApplicationEvent<Tally>> {
        @Scheduled(fixedRate = 1_000)
        void tick() {}

        @Scheduled(cron = "@daily")
        @Scheduled(cron = "@hourly")
        void twice() {}

        @EventListener
        void event(Tally event) {}

        @TransactionalEventListener
        void committed(Tally event) {}

        @JmsListener(destination = "orders")
        void broker(String text) {}

        @Override
        public void onApplicationEvent(PayloadApplicationEvent<Tally> event) {}
    }

    @SupervisedChild("listening")
    static class ListeningWorker implements Child {
        @EventListener
        void counted(Tally event) {}

        @EventListener(Tally.class)
        void withoutParameter() {}

        @EventListener
        void closed(ContextClosedEvent event) {}

        @EventListener
        void joined(NodeUpEvent event) {}
    }

    @Cacheable("counts")
    @Retention(RetentionPolicy.RUNTIME)
    @interface Remembered {}

    interface CachedApi {
        @Cacheable("counts")
        void ofInterface();
    }

    @Cacheable("counts")
    static class CachedBase extends Counting {
        public void ofClass() {}
    }

    @SupervisedEntity("cached")
    static class Cached extends CachedBase implements CachedApi {
        @Cacheable("counts")
        public void plain(String argument) {}

        @CachePut("counts")
        public void put() {}

        @Caching(cacheable = {@Cacheable(value = "a", key = "1"), @Cacheable("b")})
        public void grouped() {}

        @Remembered
        public void composed() {}

        @CacheResult
        public void jcache() {}

        @Override
        public void ofInterface() {}
    }

    @SupervisedEntity("shared")
    static class SharedKeys extends Counting {
        @Cacheable(cacheNames = "counts", key = "#sku")
        public void byName(String sku) {}

        @Cacheable(cacheNames = "counts", key = "{#root.methodName, #target}")
        public void byMethod(String target) {}

        @Cacheable(cacheNames = "counts", key = "#root.target.toString() + #p0")
        public void withTarget(String sku) {}

        @CachePut(cacheNames = "products", key = "#sku")
        public void put(String sku) {}
    }

    interface Prices {
        int price(String sku);
    }

    @SupervisedEntity("keyed")
    static class Keyed extends Counting implements Prices {
        public String cacheKey() {
            return id();
        }

        @Override
        @Cacheable(cacheNames = "counts", key = "target.cacheKey()")
        public int getAsInt() {
            return super.getAsInt() * id().length();
        }

        @Override
        @Cacheable(cacheNames = "counts", key = "{target.cacheKey(), #sku}")
        public int price(String sku) {
            return id().length() * sku.length();
        }

        @Cacheable(cacheNames = "counts", keyGenerator = "byId")
        public void generated() {}

        @CacheResult(cacheKeyGenerator = ById.class)
        public void jcache() {}

        @CacheEvict("products")
        public void evict(String product) {}
    }

    interface ById extends CacheKeyGenerator {}

    @SupervisedEntity("configured")
    @CacheConfig(keyGenerator = "byId")
    @CacheDefaults(cacheKeyGenerator = ById.class)
    static class Configured extends Counting {
        @Cacheable("counts")
        public void plain() {}

        @CacheResult
        public void jcache() {}
    }

    @SupervisedEntity(value = "timed", passivateAfter = "${passivateAfter:6m}", expireAfter = "${expireAfter:30D}")
    static class Timed extends Counting {}

    @SupervisedChild(value = "months", expireAfter = "6M")
    static class Months implements Child {}
}
