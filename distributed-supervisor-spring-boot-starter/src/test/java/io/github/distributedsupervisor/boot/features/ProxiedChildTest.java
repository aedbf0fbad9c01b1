package io.github.distributedsupervisor.boot.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.MDC;
import org.springframework.aop.framework.Advised;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.annotation.Transactional;

/** The annotations that Spring implements with a proxy. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class ProxiedChildTest {

    interface Clerk {
        int book(boolean fail) throws IllegalStateException;

        int bookings();

        int cached(String key);

        int flaky(int failures);

        CompletableFuture<String> threadOfFuture();

        void noteThread();

        String notedThread();

        String placeholder();

        int calls();
    }

    @SupervisedChild(value = "clerk", answers = IllegalStateException.class)
    static class ClerkChild implements Clerk, Child {
        private final JdbcTemplate jdbc;
        private int calls;
        private volatile String thread = "";

        @Value("${clerk.greeting}")
        private String greeting = "";

        ClerkChild(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
            jdbc.execute("drop table if exists booking; create table booking (id int)");
        }

        @Override
        @Transactional
        public int book(boolean fail) {
            calls++;
            jdbc.update("insert into booking values (1)");
            if (fail) {
                throw new IllegalStateException("as told");
            }
            return bookings();
        }

        @Override
        public int bookings() {
            return jdbc.queryForList("select id from booking").size();
        }

        @Override
        @Cacheable("numbers")
        public int cached(String key) {
            return ++calls;
        }

        @Override
        @Retryable(maxRetries = 2, delay = 1)
        public int flaky(int failures) {
            if (calls++ < failures) {
                throw new UnsupportedOperationException("not yet");
            }
            return calls;
        }

        @Override
        @Async
        public CompletableFuture<String> threadOfFuture() {
            return CompletableFuture.completedFuture("of " + MDC.get("child"));
        }

        @Override
        @Async
        public void noteThread() {
            thread = "of " + MDC.get("child");
        }

        @Override
        public String notedThread() {
            return thread;
        }

        @Override
        public String placeholder() {
            return greeting;
        }

        @Override
        public int calls() {
            return calls;
        }
    }

    @EnableAsync
    @EnableCaching
    @EnableResilientMethods
    static class Office {
        @Bean
        @Scope("prototype")
        ClerkChild clerk(JdbcTemplate jdbc) {
            return new ClerkChild(jdbc);
        }

        @Bean
        CacheManager caches() {
            return new ConcurrentMapCacheManager();
        }
    }

    private static Applications applications;
    private static String logOfStart = "";

    @BeforeAll
    static void start(CapturedOutput output) {
        applications = new Applications(2, Office.class, ClerkChild.class, "clerk.greeting=hello");
        logOfStart = output.getAll();
    }

    @AfterEach
    void clear() {
        applications.clear();
    }

    @AfterAll
    static void stop() {
        applications.close();
    }

    @ParameterizedTest
    @EnumSource
    void transactionCommitsOrRollsBack(Where where) {
        Clerk clerk = applications.create(where, Clerk.class);

        assertThat(clerk.book(false)).isEqualTo(1);
        assertThatThrownBy(() -> clerk.book(true)).isExactlyInstanceOf(IllegalStateException.class);

        assertThat(clerk.bookings()).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource
    void resultIsCached(Where where) {
        Clerk clerk = applications.create(where, Clerk.class);

        assertThat(clerk.cached("a" + where)).isEqualTo(1);
        assertThat(clerk.cached("a" + where)).isEqualTo(1);
        assertThat(clerk.cached("b" + where)).isEqualTo(2);
        if (where != Where.PLAIN_BEAN) {
            assertThat(applications.create(where, Clerk.class).cached("b" + where))
                    .isEqualTo(2);
        }
    }

    @ParameterizedTest
    @EnumSource
    void retriedFailureIsNoCrash(Where where) {
        Clerk clerk = applications.create(where, Clerk.class);

        assertThat(clerk.flaky(2)).isEqualTo(3);
        assertThat(clerk.calls()).isEqualTo(3);
    }

    @Test
    void failureOfTheLastAttemptIsACrash() {
        Clerk clerk = applications.create(Where.LOCAL_CHILD, Clerk.class);

        assertThatThrownBy(() -> clerk.flaky(3)).hasMessageContaining("crashed");
        assertThat(clerk.calls()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void placeholderIsResolved(Where where) {
        assertThat(applications.create(where, Clerk.class).placeholder()).isEqualTo("hello");
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL_CHILD", "REMOTE_CHILD"})
    void asyncMethodRunsOnTheThreadOfTheChild(Where where) {
        Clerk clerk = applications.create(where, Clerk.class);

        clerk.noteThread();

        assertThat(clerk.notedThread()).isEqualTo("of " + applications.lastChild());
        assertThat(clerk.threadOfFuture().join()).isEqualTo("of " + applications.lastChild());
        assertThat(logOfStart).contains("ClerkChild.noteThread", "@Cast").doesNotContain("threadOfFuture");
    }

    @Test
    void proxyItselfCannotBeCalled() {
        Advised proxy = applications.create(Where.REMOTE_CHILD, Advised.class);

        assertThatThrownBy(() -> proxy.removeAdvisor(0)).isInstanceOf(InvalidMessageException.class);
    }

    @Test
    void proxyOfInterfacesKeepsTheSettingsOfTheClass() {
        try (Applications jdk = new Applications(
                1, Office.class, ClerkChild.class, "clerk.greeting=hello", "spring.aop.proxy-target-class=false")) {
            Clerk clerk = jdk.create(Where.LOCAL_CHILD, Clerk.class);

            assertThatThrownBy(() -> clerk.book(true)).isExactlyInstanceOf(IllegalStateException.class);
            assertThat(clerk.calls()).isEqualTo(1);
        }
    }
}
