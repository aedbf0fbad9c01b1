package io.github.distributedsupervisor.boot.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Topic;
import io.github.distributedsupervisor.boot.TopicFlux;
import io.github.distributedsupervisor.boot.topics.Sites.Limit;
import io.github.distributedsupervisor.boot.topics.Sites.LimitCache;
import io.github.distributedsupervisor.boot.topics.Sites.LimitService;
import io.github.distributedsupervisor.boot.topics.Sites.Notice;
import io.github.distributedsupervisor.boot.topics.Sites.Site;
import io.github.distributedsupervisor.exception.StreamEndedException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.util.retry.Retry;

/** What an application sees of topics, on a real node and in the test kit alike. */
abstract class TopicContract {

    final String site = UUID.randomUUID().toString();
    final Queue<Object> heard = new ConcurrentLinkedQueue<>();

    @Autowired
    DistributedSupervisor supervisor;

    @Autowired
    LimitService limits;

    @Autowired
    private PlatformTransactionManager manager;

    private Topic<Limit> topic;
    private Topic.Subscription subscription;

    @BeforeEach
    void subscribe() {
        enterTenant();
        limits.create(site);
        topic = limits.topicOf(site);
        subscription = topic.subscribe(this::apply, this::reload);
    }

    void enterTenant() {}

    private void apply(Limit limit) {
        heard.add(limit.amperes());
    }

    private void reload() {
        heard.add("missed");
    }

    @AfterEach
    void unsubscribe() {
        subscription.close();
        Sites.TENANT.remove();
    }

    /** A last message shows that nothing else is under way. */
    void assertHeard(Object... expected) {
        topic.publish(new Limit(99));
        await().until(() -> heard.contains(99));
        assertThat(List.copyOf(heard).subList(0, heard.size() - 1)).containsExactly(expected);
        heard.clear();
    }

    private void inTransaction(int propagation, Consumer<TransactionStatus> work) {
        TransactionTemplate template = new TransactionTemplate(manager);
        template.setPropagationBehavior(propagation);
        template.executeWithoutResult(work);
    }

    @Test
    void transactionPublishesAfterItsCommit() {
        long before = supervisor.operations().localTopics().published();

        inTransaction(TransactionDefinition.PROPAGATION_REQUIRED, status -> {
            limits.change(site, new Limit(1));
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    topic.publish(new Limit(3));
                }
            });
            topic.publish(new Limit(2));
            assertThat(supervisor.operations().localTopics().published()).isEqualTo(before);
        });

        assertHeard(1, 2, 3);
    }

    @Test
    void rollbackPublishesOnlyWhatAnInnerTransactionHasCommitted() {
        inTransaction(TransactionDefinition.PROPAGATION_REQUIRED, status -> {
            topic.publish(new Limit(1));
            inTransaction(TransactionDefinition.PROPAGATION_REQUIRES_NEW, inner -> topic.publish(new Limit(2)));
            topic.publish(new Limit(3));
            status.setRollbackOnly();
        });

        assertHeard(2);
    }

    @Test
    void savepointTakesBackOnlyWhatHasFollowedIt() {
        inTransaction(TransactionDefinition.PROPAGATION_REQUIRED, status -> {
            topic.publish(new Limit(1));
            inTransaction(TransactionDefinition.PROPAGATION_NESTED, nested -> {
                topic.publish(new Limit(2));
                nested.setRollbackOnly();
            });
            topic.publish(new Limit(3));
        });

        assertHeard(1, 3);
    }

    @Test
    void commitWithAnUnknownOutcomeIsAGap() {
        PlatformTransactionManager unsure = new AbstractPlatformTransactionManager() {
            @Override
            protected Object doGetTransaction() {
                return this;
            }

            @Override
            protected void doBegin(Object transaction, TransactionDefinition definition) {}

            @Override
            protected void doCommit(DefaultTransactionStatus status) {
                throw new TransactionSystemException("the connection broke");
            }

            @Override
            protected void doRollback(DefaultTransactionStatus status) {}
        };

        assertThatThrownBy(() ->
                        new TransactionTemplate(unsure).executeWithoutResult(status -> topic.publish(new Limit(1))))
                .isInstanceOf(TransactionSystemException.class);

        assertHeard("missed");
    }

    @Test
    void entityPublishesOnlyWhatItHasSavedAndInItsOrder() {
        Site entity = supervisor.entity(Site.class, site);

        entity.limit(1);
        entity.limitWithSql(2);
        assertThatThrownBy(() -> entity.limit(-3)).hasMessageContaining("negative");
        assertThatThrownBy(() -> entity.limitWithSql(-4)).hasMessageContaining("negative");
        entity.limit(5);

        assertHeard(1, 2, 5);
    }

    @Test
    void fluxBeginsWithTheStateAndResumesAfterAGap() {
        Queue<Limit> seen = new ConcurrentLinkedQueue<>();
        Flux<Limit> current = TopicFlux.of(limits.topicOf(site), () -> limits.load(site))
                .retryWhen(Retry.fixedDelay(100, Duration.ofMillis(500)).filter(StreamEndedException::isTemporary));
        Disposable reading = current.subscribe(seen::add);
        await().until(() -> seen.size() == 1);

        limits.change(site, new Limit(16));
        supervisor.topic("limits/" + site, String.class).publish("of another type");
        await().until(() -> seen.size() == 3);
        limits.change(site, new Limit(8));

        await().untilAsserted(() -> assertThat(seen).extracting(Limit::amperes).containsExactly(32, 16, 16, 8));
        reading.dispose();
    }

    @Test
    void subscriptionFromTheStartOfTheApplicationHearsAllTenants(@Autowired LimitCache cache) {
        cache.notices.publish(new Notice(site));

        await().until(() -> cache.heard.contains(new Notice(site)));
    }
}
