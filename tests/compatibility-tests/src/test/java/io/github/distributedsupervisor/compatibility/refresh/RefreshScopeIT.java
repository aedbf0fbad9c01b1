package io.github.distributedsupervisor.compatibility.refresh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.core.env.MapPropertySource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

class RefreshScopeIT {

    private static final String EACH_SECOND = "* * * * * *";
    private static final String RARELY = "0 0 0 29 2 *";
    private static final String OFF = "-";
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final String id = UUID.randomUUID().toString();
    private final Deque<ConfigurableApplicationContext> started = new ArrayDeque<>();

    @EnableAutoConfiguration
    @EnableScheduling
    static class Application {
        final AtomicInteger runs = new AtomicInteger();
        final List<String> heard = new CopyOnWriteArrayList<>();
    }

    @RefreshScope
    static class Reports {
        @Autowired
        Application application;

        @Scheduled(cron = "${value}")
        @OncePerCluster("reports")
        public void send() {
            application.runs.incrementAndGet();
        }

        public void use() {}
    }

    /** Its other task makes Spring tell the processor of scheduled methods about the end of each object. */
    @RefreshScope(proxyMode = ScopedProxyMode.NO)
    static class ReportsWithoutProxy extends Reports {
        @Scheduled(cron = RARELY)
        public void tidyUp() {}
    }

    record Placed(int order) {}

    @RefreshScope
    static class Mails {
        @Autowired
        Application application;

        @Value("${value}")
        String greeting;

        @DurableEventListener("mails")
        @Transactional
        public void greet(Placed placed) {
            application.heard.add(greeting + " " + placed.order() + inTransaction());
        }
    }

    static class OuterAdvice {
        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static Advisor outerAdvice(ConfigurableApplicationContext context) {
            NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor((MethodInterceptor) call -> {
                context.getBean(Application.class).heard.add("advice" + inTransaction());
                return call.proceed();
            });
            advisor.setMappedName("greet");
            advisor.setOrder(0);
            return advisor;
        }
    }

    @Scope(value = "request", proxyMode = ScopedProxyMode.TARGET_CLASS)
    static class OfRequest {
        @DurableEventListener("of-request")
        public void on(Placed placed) {}
    }

    private static String inTransaction() {
        return TransactionSynchronizationManager.isActualTransactionActive() ? " inside" : " outside";
    }

    @AfterEach
    void stop() {
        started.forEach(ConfigurableApplicationContext::close);
    }

    private ConfigurableApplicationContext start(boolean supervised, String value, Class<?>... beans) {
        started.push(new SpringApplicationBuilder(Application.class)
                .sources(beans)
                .properties(
                        "spring.main.web-application-type=none",
                        "spring.cache.type=none",
                        "spring.autoconfigure.exclude=org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration",
                        "spring.data.jpa.repositories.enabled=false",
                        "spring.datasource.url=jdbc:h2:mem:" + id + ";DB_CLOSE_DELAY=-1",
                        "distributed-supervisor.enabled=" + supervised,
                        "distributed-supervisor.cluster.interface=127.0.0.1",
                        "distributed-supervisor.cluster.name=" + id,
                        "value=" + value)
                .run());
        return started.element();
    }

    private static void refresh(ConfigurableApplicationContext node, String value) {
        node.getEnvironment().getPropertySources().addFirst(new MapPropertySource("changed", Map.of("value", value)));
        node.getBean(org.springframework.cloud.context.scope.refresh.RefreshScope.class)
                .refreshAll();
    }

    private static void runs(ConfigurableApplicationContext node) {
        AtomicInteger runs = node.getBean(Application.class).runs;
        int before = runs.get();
        await().atMost(LIMIT).until(() -> runs.get() >= before + 2);
    }

    /** A run that is due or under way may still end. */
    private static void rests(ConfigurableApplicationContext node) {
        AtomicInteger runs = node.getBean(Application.class).runs;
        int before = runs.get();
        await().during(Duration.ofMillis(2_500)).until(() -> runs.get() <= before + 1);
    }

    @ParameterizedTest(name = "supervised: {0}")
    @ValueSource(booleans = {false, true})
    void jobFollowsEachRefresh(boolean supervised) {
        ConfigurableApplicationContext node = start(supervised, OFF, Reports.class);

        for (String cron : List.of(EACH_SECOND, OFF, EACH_SECOND, RARELY, EACH_SECOND)) {
            refresh(node, cron);
            if (!supervised) {
                node.getBean(Reports.class).use(); // Spring schedules nothing until the bean is used
            }
            if (cron.equals(EACH_SECOND)) {
                runs(node);
            } else {
                rests(node);
            }
        }
    }

    @Test
    void jobInABeanWithoutAProxyFollowsARefresh() {
        ConfigurableApplicationContext node = start(true, RARELY, ReportsWithoutProxy.class);

        refresh(node, EACH_SECOND);

        runs(node);
    }

    @Test
    void jobRunsOnTheReplicaThatHasItSwitchedOn() {
        ConfigurableApplicationContext first = start(true, OFF, Reports.class);
        ConfigurableApplicationContext second = start(true, OFF, Reports.class);
        DistributedSupervisor supervisor = first.getBean(DistributedSupervisor.class);
        await().atMost(LIMIT).until(() -> supervisor.nodes().size() == 2);
        assertThat(supervisor.whereis("reports")).isEmpty();

        refresh(second, EACH_SECOND);
        runs(second);

        refresh(first, EACH_SECOND);
        refresh(second, OFF);
        runs(first);

        refresh(second, EACH_SECOND);
        refresh(first, "not a schedule");
        runs(second);

        refresh(second, OFF);
        await().atMost(LIMIT)
                .until(() -> supervisor.whereis("reports").orElseThrow().status() == ChildStatus.WAITING);

        refresh(first, EACH_SECOND);
        runs(first);
    }

    @Test
    void listenerUsesTheRefreshedBeanWithItsAdviceInOrder() {
        ConfigurableApplicationContext node = start(true, "hello", Mails.class, OuterAdvice.class);
        List<String> heard = node.getBean(Application.class).heard;

        node.publishEvent(new Placed(1));
        await().atMost(LIMIT).until(() -> heard.size() == 2);
        refresh(node, "welcome");
        node.publishEvent(new Placed(2));
        await().atMost(LIMIT).until(() -> heard.size() == 4);

        assertThat(heard).containsExactly("advice outside", "hello 1 inside", "advice outside", "welcome 2 inside");
    }

    @Test
    void refusesAListenerThatNeedsARequest() {
        assertThatThrownBy(() -> start(true, OFF, OfRequest.class))
                .hasStackTraceContaining("belongs to a bean of the scope 'request'");
    }
}
