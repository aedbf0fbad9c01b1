package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What could not be atomic is refused at the start. */
class TransactionalSetUpTest {

    @Durable(transactional = true)
    static class Plain implements Child {}

    @SupervisedChild(reentrant = true)
    static class Reentrant extends Plain {}

    static class Future extends Plain {
        @Transactional
        public CompletableFuture<String> pay() {
            return new CompletableFuture<>();
        }
    }

    @Transactional
    static class StreamOfAnnotatedClass extends Plain {
        public Flux<String> lines() {
            return Flux.empty();
        }
    }

    static class Retried extends Plain {
        @Retryable
        @Transactional
        public void pay() {}
    }

    static class RequiresNew extends Plain {
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void pay() {}
    }

    static class OfOtherDatabase extends Plain {
        @Transactional("other")
        public void pay() {}
    }

    static class OfCopiedDatabase extends Plain {
        @Transactional("copy")
        public void pay() {}
    }

    @Qualifier("other")
    static class OfOtherDatabaseByClass extends Plain {
        @Transactional
        public void pay() {}
    }

    static class OfRoutedDatabase extends Plain {
        @Transactional("router to other")
        public void pay() {}
    }

    static class OfMissingManager extends Plain {
        @Transactional("typo")
        public void pay() {}
    }

    @Qualifier("names no manager")
    static class Allowed extends Plain {
        @Transactional
        public void order() {}

        @Transactional("second pool")
        public void pay() {}

        @Transactional("router")
        public void ship() {}

        @Transactional("router")
        public void track() {}

        @Transactional(readOnly = true, propagation = Propagation.SUPPORTS)
        public Mono<String> read() {
            return Mono.empty();
        }
    }

    static class Jobs {
        public void bare() {}

        @Async
        @Transactional
        public void elsewhere() {}
    }

    private final TransactionalMethods methods = methods();

    private static TransactionalMethods methods() {
        String url = database(true);
        DataSource own = new DriverManagerDataSource(url);
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        RootBeanDefinition primary =
                new RootBeanDefinition(JdbcTransactionManager.class, () -> new JdbcTransactionManager(own));
        primary.setPrimary(true);
        beans.registerBeanDefinition("transactionManager", primary);
        beans.registerSingleton("second pool", new JdbcTransactionManager(new DriverManagerDataSource(url)));
        beans.registerSingleton("other", new JdbcTransactionManager(new DriverManagerDataSource(database(false))));
        beans.registerSingleton("copy", new JdbcTransactionManager(new DriverManagerDataSource(database(true))));
        beans.registerSingleton("router", routingWithoutDefault(url));
        beans.registerSingleton("router to other", routingWithoutDefault(database(true)));
        return new TransactionalMethods(beans, new TransactionManagers(beans, own, "supervised_child"));
    }

    private static JdbcTransactionManager routingWithoutDefault(String url) {
        AbstractRoutingDataSource router = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return "no tenant";
            }
        };
        router.setTargetDataSources(Map.of("acme", new DriverManagerDataSource(url)));
        router.afterPropertiesSet();
        return new JdbcTransactionManager(router);
    }

    private static String database(boolean withTable) {
        String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=10";
        if (withTable) {
            new JdbcTemplate(new DriverManagerDataSource(url)).execute("create table supervised_child (id int)");
        }
        return url;
    }

    static Stream<Arguments> refusesAChild() {
        return Stream.of(
                arguments(Reentrant.class, "reentrant"),
                arguments(Future.class, "asynchronous"),
                arguments(StreamOfAnnotatedClass.class, "asynchronous"),
                arguments(Retried.class, "@Retryable"),
                arguments(RequiresNew.class, "REQUIRED"),
                arguments(OfOtherDatabase.class, "another DataSource"),
                arguments(OfCopiedDatabase.class, "another DataSource"),
                arguments(OfOtherDatabaseByClass.class, "another DataSource"),
                arguments(OfRoutedDatabase.class, "another DataSource"),
                arguments(OfMissingManager.class, "typo"));
    }

    @ParameterizedTest
    @MethodSource
    void refusesAChild(Class<?> type, String cause) {
        assertThatThrownBy(() -> methods.checkChild(type))
                .isInstanceOf(InvalidSupervisorSetupException.class)
                .hasMessageContaining(type.getName())
                .hasMessageContaining(cause);
    }

    @Test
    void acceptsASecondPoolAndMethodsThatOnlyRead() {
        assertThatCode(() -> methods.checkChild(Allowed.class)).doesNotThrowAnyException();
    }

    @Test
    void refusesAJobWithoutATransactionOrOnAnotherThread() {
        assertThatThrownBy(() -> methods.checkJob(Jobs.class, Jobs.class.getMethod("bare")))
                .hasMessageContaining("ignores that");
        assertThatThrownBy(() -> methods.checkJob(Jobs.class, Jobs.class.getMethod("elsewhere")))
                .hasMessageContaining("@Async");
    }
}
