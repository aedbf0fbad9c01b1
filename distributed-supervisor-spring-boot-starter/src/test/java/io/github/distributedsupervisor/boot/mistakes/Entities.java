package io.github.distributedsupervisor.boot.mistakes;

import io.github.distributedsupervisor.Cancellable;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.micrometer.core.instrument.Counter;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.Caching;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.client.RestClient;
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

    @SupervisedEntity(value = "careful", passivateAfter = "", expireAfter = "PT6M")
    static class Careful extends Counting {
        transient int cached;
        final Object lock = new Object();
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
    }

    @SupervisedEntity("early")
    static class Early extends Counting implements InitializingBean {
        @Override
        public void afterPropertiesSet() {
            state();
        }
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

        @Override
        public void ofInterface() {}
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
    }

    @SupervisedEntity("configured")
    @CacheConfig(keyGenerator = "byId")
    static class Configured extends Counting {
        @Cacheable("counts")
        public void plain() {}
    }

    @SupervisedEntity(value = "timed", passivateAfter = "${passivateAfter:6m}", expireAfter = "${expireAfter:30D}")
    static class Timed extends Counting {}

    @SupervisedChild(value = "months", expireAfter = "6M")
    static class Months implements Child {}
}
