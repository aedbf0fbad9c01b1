package io.github.distributedsupervisor.internal.turn.classes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.cache.Cache;
import com.google.common.collect.ImmutableList;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.internal.turn.classes.ChildRule.Slip;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.net.http.HttpClient;
import java.time.Clock;
import java.time.Duration;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class UnsavedFieldsTest {

    @Retention(RetentionPolicy.RUNTIME)
    @interface Inject {}

    interface Discount {}

    static class Tally {
        final Logger log = LoggerFactory.getLogger(Tally.class);
        int sum;
    }

    record Lines(List<String> all) {}

    record Page(Lines lines) {}

    record Box<T>(T content) {}

    record Money(BigDecimal amount, String currency) {}

    static class Rates {
        final Map<String, BigDecimal> cache = new HashMap<>();
    }

    record Pricing(Rates rates, Discount discount) {}

    record Settings(List<String> countries, Tally limits) {}

    abstract static class Audited extends EntityChild<String> {
        long inherited;

        Audited(long inherited) {
            super("");
            this.inherited = inherited;
        }
    }

    @SupervisedEntity("forgetful")
    static class Forgetful extends Audited {
        final int limit;
        int count;
        Discount chosen;
        Object last;
        final AtomicInteger atomic = new AtomicInteger();
        final List<String> filled = new ArrayList<>(List.of("a"));
        final List<Discount> ofInterface = new ArrayList<>();
        final List<Tally> ofMutables = List.of(new Tally());
        final int[] slots = {1, 2};
        final Tally tally = new Tally();
        final Page nested = new Page(new Lines(new ArrayList<>()));
        final Box<Tally> boxed = new Box<>(new Tally());
        final Optional<Tally> optional = Optional.of(new Tally());
        final Date date = null;
        final Cache<String, String> cache = null;

        Forgetful(int limit) {
            super(0);
            this.limit = limit;
        }
    }

    interface Counter {
        int next();

        static Counter create() {
            return new Counting();
        }
    }

    static class Counting implements Counter {
        int last;

        @Override
        public int next() {
            return ++last;
        }
    }

    record Flat(int percent) implements Discount {}

    interface Provider<T> {
        void ifAvailable(Consumer<T> consumer);
    }

    interface Limited {
        void setLimit(long limit);
    }

    @SupervisedEntity("changing")
    static class Changing extends EntityChild<Integer> implements Limited {
        int calls;
        long remaining;

        @Inject
        long quota;

        @Inject
        long limit;

        @Inject
        long inLambda;

        @Inject
        long inInnerClass;

        @Inject
        long bySetter;

        final Counter counter = new Counting();
        final Counter ofFactory = Counter.create();
        final Supplier<Integer> next = new AtomicInteger()::incrementAndGet;
        final Object hidden = new AtomicInteger();
        final List<String> seen = new ArrayList<>();

        Changing(int credits, long remaining, List<String> unrelated) {
            super(credits + unrelated.size());
            this.remaining = remaining;
        }

        @Override
        public void onStart(ChildContext context) {
            Runnable later = () -> inLambda++;
            later.run();
        }

        @Override
        public void setLimit(long limit) {
            this.limit = limit;
        }

        void setBySetter(long value) {
            bySetter = value;
        }

        public void hit() {
            calls++;
            remaining--;
            quota--;
            setBySetter(1);
        }

        class Inner {
            void hit() {
                inInnerClass++;
            }
        }
    }

    @SupervisedEntity("steady")
    static class Steady extends EntityChild<String> {
        @Inject
        String name;

        @Inject
        Rates generatedSetter;

        int size;
        Tally optional;
        ChildContext kept;
        final Discount flat = new Flat(5);
        final Supplier<String> constant = () -> "";
        final Supplier<String> own = this::toString;
        final Supplier<String> ofBean;
        final Supplier<Integer> ofSetting;

        Steady(Rates rates, List<String> countries, int size, Provider<Tally> provider) {
            super("");
            provider.ifAvailable(bean -> optional = bean);
            this.ofBean = rates::toString;
            this.ofSetting = countries::size;
            resize(size);
        }

        private void resize(int value) {
            size = value;
        }

        public void setGeneratedSetter(Rates value) {
            generatedSetter = value;
        }

        @Override
        public void onStart(ChildContext context) {
            kept = context;
            name = name.trim();
        }
    }

    @SupervisedEntity("careful")
    static class Careful extends EntityChild<String> {
        static final List<String> UNITS = List.of("kg");

        transient int cached;
        final transient Map<String, Integer> index = new HashMap<>();
        final Object lock = new Object();
        final Duration wait = Duration.ZERO;
        final Money fee = new Money(BigDecimal.ONE, "EUR");
        final Box<Money> boxed = new Box<>(fee);
        final ImmutableList<String> names = ImmutableList.of("a");
        final List<String> units = List.of("kg");
        final List<Integer> lengths = units.stream().map(String::length).toList();
        final Map<String, Money> fees = Map.of("post", fee);
        final Pattern pattern = Pattern.compile("a");
        final DateTimeFormatter format = DateTimeFormatter.ISO_DATE;
        final Map<String, Logger> logs = new HashMap<>();
        final Pricing helper;
        final Rates bean;
        final Discount provided;
        final List<String> countries;
        final List<Discount> all;
        final Tally group;
        Logger log;
        Clock clock;
        HttpClient client;
        ChildContext.Timer timer;
        long max;
        int min;

        @Inject
        Map<String, Discount> byName;

        Careful(Rates rates, Supplier<Discount> provider, Settings settings, List<Discount> discounts, long most) {
            super("");
            this.bean = rates;
            this.provided = provider.get();
            this.helper = new Pricing(rates, provided);
            this.countries = settings.countries();
            this.group = settings.limits();
            this.all = discounts;
            this.max = most;
        }

        @Inject
        void setMin(int value) {
            min = value;
        }
    }

    /** As Lombok and Kotlin generate them. */
    @SupervisedEntity("generated")
    static class Generated extends EntityChild<String> {
        final Object[] $lock = new Object[0];
        final AtomicReference<Object> title = new AtomicReference<>();
        final Supplier<String> name$delegate = () -> "";

        Generated() {
            super("");
        }

        Object getTitle() {
            return title.get();
        }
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

    @SupervisedEntity("snapshot")
    static class Snapshot implements Child, Stateful<String> {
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

    @SupervisedEntity("unsaved")
    static class WithoutState implements Child {
        final List<String> notes = new ArrayList<>();
    }

    @SupervisedEntity("row")
    static class OfRow implements Child {
        @Inject
        Supplier<Tally> rows;

        Tally row;

        @Override
        public void onStart(ChildContext context) {
            row = rows.get();
        }
    }

    @SupervisedChild("worker")
    static class Worker implements Child {
        int count;
    }

    @Test
    void eachFieldThatCanChangeIsNamed() {
        assertThat(new UnsavedFields().slipsOf(Forgetful.class, true))
                .map(Slip::problem)
                .singleElement()
                .asString()
                .contains(
                        "[count, chosen, last, atomic, filled, ofInterface, ofMutables, slots, tally, nested, boxed, optional, date,"
                                + " cache, inherited]");
    }

    @Test
    void neitherAnInjectionNorAnInterfaceHidesAChange() {
        assertThat(new UnsavedFields().slipsOf(Changing.class, true))
                .map(Slip::problem)
                .singleElement()
                .asString()
                .contains("[calls, remaining, quota, limit, inLambda, inInnerClass, bySetter, counter, ofFactory, next,"
                        + " hidden, seen]");
    }

    @Test
    void aBuilderRefusesEntitiesWithoutTheBaseClassToo() {
        var builder = DistributedSupervisor.builder((HazelcastInstance) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {HazelcastInstance.class},
                (any, method, arguments) -> null));

        assertThatThrownBy(() -> builder.childType(OwnState.class))
                .hasMessageContainingAll("[calls]", "in its state", "transient");
        assertThatThrownBy(() -> builder.childType(WithoutState.class))
                .hasMessageContainingAll("[notes]", "Extend EntityChild");
    }

    @ParameterizedTest
    @ValueSource(classes = {Careful.class, Steady.class, Generated.class, Snapshot.class, OfRow.class, Worker.class})
    void ordinaryFieldsPass(Class<?> type) {
        assertThat(ChildRules.slipsOf(type, true)).isEmpty();
    }
}
