package io.github.distributedsupervisor.boot.mistakes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.NodeUpEvent;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.test.ChildProbe;
import io.micrometer.core.instrument.Counter;
import org.junit.jupiter.api.Test;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.Caching;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.web.client.RestClient;

/** An application and a probe refuse the same classes, and name all their slips at once. */
class AnnotationRulesTest {

    record Order(String target) {}

    abstract static class Base extends EntityChild<Integer> {
        Base() {
            super(0);
        }

        public String cacheKey() {
            return id();
        }

        public String currency() {
            return "EUR" + state();
        }
    }

    interface Prices {

        @Cacheable(cacheNames = "prices", key = "#a0")
        default void ofInterface(String sku) {}
    }

    @SupervisedEntity("careless")
    static class Careless extends Base implements Prices, ApplicationListener<ContextClosedEvent> {
        int count;

        @Cacheable(cacheNames = "prices", key = "{#root.methodName, #target, 'target'}")
        public void byName(String target) {}

        @Cacheable(cacheNames = "prices", key = "#order.target + #order.getTarget()")
        public void byProperty(Order order) {}

        @Cacheable(cacheNames = "prices", key = "targetClass.name + #root.target.class + target.getClass()")
        public void byClass() {}

        @Cacheable(cacheNames = "prices", key = "T(String).valueOf(@tenant.name())")
        public void byBean() {}

        @CachePut(cacheNames = "prices", key = "#result")
        public void put() {}

        @Caching(
                cacheable = @Cacheable(cacheNames = "a", key = "{target.cacheKey(), #sku}"),
                evict = @CacheEvict(cacheNames = "b", key = "#sku"))
        public void evict(String sku) {}

        @Cacheable(cacheNames = "prices", key = "{target.currency(), target, target.toString(), #sku}")
        public void byCurrency(String sku) {}

        @Cacheable(cacheNames = "prices", key = "target.cacheKey().length()")
        public void byLength() {}

        @Cacheable("prices")
        public void generatedByDefault() {}

        @Cacheable(cacheNames = "prices", key = "{target.id(), #sku}")
        public void hiddenId(String sku) {}

        @Cacheable(cacheNames = "prices", key = "target.cacheKey()")
        public void noArgument(String sku) {}

        @Cacheable(cacheNames = "prices", key = "{target.cacheKey(), #skus, args[0]}")
        public void oneArgument(String skus, String sku) {}

        @Scheduled(fixedRate = 1_000)
        void tick() {}

        @Scheduled(cron = "@daily")
        @Scheduled(cron = "@hourly")
        void twice() {}

        @EventListener
        void event(Order event) {}

        @JmsListener(destination = "orders")
        @JmsListener(destination = "returns")
        void broker(String text) {}

        @Override
        public void onApplicationEvent(ContextClosedEvent event) {}
    }

    @SupervisedChild("listening")
    @KafkaListener(topics = "orders")
    static class Listening extends Base implements ApplicationListener<PayloadApplicationEvent<Order>> {
        @EventListener
        void ordered(Order event) {}

        @EventListener(Order.class)
        void withoutParameter() {}

        @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
        void beforeCommit(NodeUpEvent event) {}

        @Retryable
        @Transactional
        public void pay() {}

        @Override
        public void onApplicationEvent(PayloadApplicationEvent<Order> event) {}
    }

    @SupervisedEntity(value = "awake", passivateAfter = "")
    static class Awake extends Base {
        Counter meter;
        RestClient client;
        transient String kept = "";

        @Override
        public void onStart(ChildContext context) {
            kept = "awake:" + context.id();
        }

        public String getKept() {
            return kept;
        }

        public String keyOf(String sku) {
            return cacheKey() + "/" + sku;
        }

        @Cacheable(cacheNames = "prices", key = "#root.target.cacheKey() + #p0")
        public void ofRoot(String sku) {}

        @CachePut(cacheNames = "prices", key = "T(java.util.List).of(target?.cacheKey(), #sku)")
        public void asArgument(String sku) {}

        @CacheEvict(cacheNames = "prices", key = "#sku.concat(getTarget().cacheKey())")
        public void byGetter(String sku) {}

        @CacheEvict(cacheNames = "prices", allEntries = true)
        public void all() {}

        @CacheEvict(cacheNames = "prices", keyGenerator = "byId")
        public void generated() {}

        @Cacheable(cacheNames = "prices", key = "{target.kept, target.currency(), #root.args}")
        public void ofField(String sku, int amount) {}

        @Cacheable(cacheNames = "prices", key = "target.keyOf(#order.target)", condition = "!#fresh")
        public void ofMethod(Order order, boolean fresh) {}

        @CachePut(cacheNames = "prices", key = "target.cacheKey()")
        public void replace(String value) {}

        @Scheduled(fixedRate = 1_000)
        void neverSleeps() {}
    }

    @SupervisedChild("watching")
    static class Watching extends Base implements ApplicationListener<ContextClosedEvent> {
        @EventListener
        void joined(NodeUpEvent event) {}

        @EventListener(AvailabilityChangeEvent.class)
        void available(Object event) {}

        @Scheduled(fixedRate = 1_000)
        void tick() {}

        @Retryable
        @Transactional(readOnly = true)
        public void read() {}

        @Override
        public void onApplicationEvent(ContextClosedEvent event) {}
    }

    private static final String[] OF_ENTITY = {
        "[count] of the entity",
        "[byBean, byClass, byCurrency, byLength, byName, byProperty, evict, generatedByDefault, hiddenId,"
                + " ofInterface, put] of the entity",
        "[noArgument, oneArgument] of the entity",
        "[tick, twice] of the entity",
        "[event, onApplicationEvent] of the entity",
        "message listeners [broker]"
    };

    private static final String[] OF_WORKER = {
        "[beforeCommit, onApplicationEvent, ordered, withoutParameter] of the worker",
        "message listeners [Listening]",
        "methods [pay]"
    };

    @Test
    void anApplicationDoesNotStart() {
        EntityChecksTest.with(Careless.class, Listening.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll(OF_ENTITY)
                        .hasMessageContainingAll(OF_WORKER)
                        .isInstanceOfSatisfying(
                                InvalidSupervisorSetupException.class,
                                refusal -> assertThat(refusal.action())
                                        .contains("transient", "cacheKey()", "reminder", "durable message")));
    }

    @Test
    void aProbeIsNotMade() {
        assertThatThrownBy(() -> ChildProbe.of(Careless.class).start()).hasMessageContainingAll(OF_ENTITY);
        assertThatThrownBy(() -> ChildProbe.of(Listening.class, arguments -> new Listening())
                        .start())
                .hasMessageContainingAll(OF_WORKER);
    }

    @Test
    void similarClassesStart() {
        EntityChecksTest.with(Awake.class, Watching.class)
                .run(context -> assertThat(context).hasNotFailed());
        ChildProbe.of(Awake.class).start();
        ChildProbe.of(Watching.class).start();
    }
}
