package io.github.distributedsupervisor.boot.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.applications.Applications;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

class OnceEverTest {

    private static final List<Instant> PLAIN = new CopyOnWriteArrayList<>();
    private static final List<Instant> WITH_SQL = new CopyOnWriteArrayList<>();

    @RegisterExtension
    final Applications applications = new Applications();

    static class Migrations {
        private final JdbcTemplate sql;

        Migrations(JdbcTemplate sql) {
            this.sql = sql;
            sql.execute("create table if not exists migration (attempt int)");
        }

        @Scheduled(initialDelay = 0)
        @OncePerCluster(value = "plain", onceEver = true)
        public void plain() throws IOException {
            attempt(PLAIN);
        }

        @Scheduled(initialDelay = 0)
        @OncePerCluster(value = "with-sql", onceEver = true)
        @Transactional
        public void withSql() throws IOException {
            sql.update("insert into migration values (?)", WITH_SQL.size() + 1);
            attempt(WITH_SQL);
        }

        private static void attempt(List<Instant> attempts) throws IOException {
            attempts.add(ScheduledRun.current().orElseThrow().scheduledFor());
            switch (attempts.size()) {
                case 1 -> throw new IllegalStateException("not yet");
                case 2 -> throw new IOException("not yet");
                case 3 -> throw new AssertionError("not yet");
                default -> {}
            }
        }
    }

    static class Unnamed {
        @Scheduled(initialDelay = 0)
        @OncePerCluster(onceEver = true)
        void load() {}
    }

    static class EmptyName {
        @Scheduled(initialDelay = 0)
        @OncePerCluster(value = "${name:}", onceEver = true)
        void load() {}
    }

    static class Repeated {
        @Scheduled(cron = "@daily")
        @OncePerCluster
        void load() {}
    }

    private static OncePerClusterBeans jobsOf(Class<?> type) {
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        beans.addEmbeddedValueResolver(new MockEnvironment()::resolveRequiredPlaceholders);
        beans.registerBeanDefinition("prices", new RootBeanDefinition(type));
        beans.registerBeanDefinition("supervisor", new RootBeanDefinition(DistributedSupervisor.class));
        beans.registerSingleton(ScheduledMethodProcessor.BEAN_NAME, "scheduling is on");
        return new OncePerClusterBeans(beans);
    }

    @ParameterizedTest
    @ValueSource(classes = {Unnamed.class, EmptyName.class})
    void needsANameAndIsToldTheOneThatItHadByDefault(Class<?> type) {
        assertThat(jobsOf(Repeated.class).specs().values())
                .extracting(spec -> spec.name().orElseThrow())
                .containsExactly("prices.load");

        assertThatThrownBy(() -> jobsOf(type))
                .isInstanceOfSatisfying(
                        InvalidSupervisorSetupException.class,
                        e -> assertThat(e.action())
                                .contains("@OncePerCluster(value = \"prices.load\", onceEver = true)"));
    }

    @Test
    void isRetriedUntilItSucceedsAndThenNeverRunsAgain() {
        ConfigurableApplicationContext first = applications.start(Migrations.class);
        await().until(() -> PLAIN.size() == 4 && WITH_SQL.size() == 4);
        first.close();

        JdbcTemplate sql = applications.start(Migrations.class).getBean(JdbcTemplate.class);

        await().during(Duration.ofSeconds(1)).until(() -> PLAIN.size() == 4 && WITH_SQL.size() == 4);
        assertThat(PLAIN).containsOnly(PLAIN.get(0));
        assertThat(sql.queryForList("select attempt from migration", Integer.class))
                .containsExactly(4);
    }
}
