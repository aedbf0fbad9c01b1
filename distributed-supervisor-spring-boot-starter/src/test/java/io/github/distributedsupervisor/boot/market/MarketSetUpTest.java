package io.github.distributedsupervisor.boot.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.DurableEvent;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.internal.jdbc.schema.SchemaScript;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.listeners.DurableListeners;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.internal.codec.CapturedState;
import io.github.distributedsupervisor.test.ChildProbe;
import io.github.distributedsupervisor.test.SentMessage;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.mockito.Mockito;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.Async;

class MarketSetUpTest {

    record Upload(InputStream content) {}

    static class WithResult {
        @DurableEventListener("a")
        String on(String event) {
            return event;
        }
    }

    static class WithAsync {
        @Async
        @DurableEventListener("a")
        void on(String event) {}
    }

    static class WithStream {
        @DurableEventListener("a")
        void on(Upload event) {}
    }

    static class ForAll {
        @DurableEventListener("a")
        void on(Object event) {}
    }

    static class WithBadRate {
        @DurableEventListener(value = "a", rate = "50")
        void on(String event) {}
    }

    static class WithBadTimeout {
        @DurableEventListener(value = "a", timeout = "30")
        void on(String event) {}
    }

    static class WithUnknownVariable {
        @DurableEventListener(value = "a", batchSize = 10, condition = "#a0 != null && #event instanceof T(String)")
        void on(List<String> events) {}
    }

    static class WithBadCondition {
        @DurableEventListener(value = "a", condition = "#a0 ==")
        void on(String event) {}
    }

    static class ListWithoutSize {
        @DurableEventListener("a")
        void on(List<String> events) {}
    }

    static class ListWithoutType {
        @DurableEventListener(value = "a", batchSize = 10)
        void on(List<?> events) {}
    }

    static class SizeWithoutList {
        @DurableEventListener(value = "a", batchSize = 10)
        void on(String event) {}
    }

    static class BatchOfStreams {
        @DurableEventListener(value = "a", batchSize = 10)
        void on(List<Upload> events) {}
    }

    static class Twice {
        @DurableEventListener("a")
        void on(String event) {}

        @DurableEventListener("a")
        void on(Long event) {}
    }

    static class NamedLikeAChild {
        @DurableEventListener("cart")
        void on(String event) {}
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of(WithResult.class, "return void"),
                Arguments.of(WithAsync.class, "has @Async"),
                Arguments.of(WithStream.class, "field 'content' cannot be saved"),
                Arguments.of(ForAll.class, "ApplicationEvent"),
                Arguments.of(WithBadRate.class, "invalid rate '50'"),
                Arguments.of(WithBadTimeout.class, "invalid timeout '30'"),
                Arguments.of(WithUnknownVariable.class, "there is no variable #event"),
                Arguments.of(WithBadCondition.class, "it is no expression"),
                Arguments.of(ListWithoutSize.class, "has no batchSize"),
                Arguments.of(ListWithoutType.class, "without the type of its events"),
                Arguments.of(SizeWithoutList.class, "has the batchSize 10"),
                Arguments.of(BatchOfStreams.class, "field 'content' cannot be saved"),
                Arguments.of(Twice.class, "has the name 'a', and so has"),
                Arguments.of(NamedLikeAChild.class, "so has a type of children"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aListenerThatCannotWorkIsRefusedWithItsCause(Class<?> bean, String cause) {
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        beans.registerBeanDefinition("bean", new RootBeanDefinition(bean));
        SupervisorProperties properties = new Binder().bindOrCreate("none", SupervisorProperties.class);

        assertThatThrownBy(() -> new DurableListeners(beans)
                        .registerWith(
                                DistributedSupervisor.builder(Mockito.mock(HazelcastInstance.class)),
                                properties,
                                Set.of("cart")))
                .hasMessageContainingAll(bean.getName() + ".on", cause);
    }

    @Test
    void aProbeHasTheRulesAndTheTimesOfAnEntity() throws IOException {
        ChildProbe<CartChild> probe = ChildProbe.of(CartChild.class, arguments -> new CartChild(null, event -> {}))
                .spec(spec -> spec.name("cart:7"))
                .start();
        Cart cart = probe.as(Cart.class);

        cart.add("message");
        assertThatThrownBy(() -> cart.add("annotated")).isInstanceOf(Cart.ClosedForGood.class);
        probe.advance(Duration.ofMinutes(3));

        assertThat(probe.status()).hasValue(ChildStatus.PASSIVE);
        assertThat(cart.summary()).isEqualTo("message");
        assertThat(probe.sentMessages())
                .containsExactly(new SentMessage("cart", "7", "add", List.of("sent"), Duration.ZERO));
        assertThat(CapturedState.typeOf(new CartChild(null, null))).hasToString("java.util.List<java.lang.String>");
        assertThatThrownBy(() -> new CartChild(null, event -> {}).add("tea"))
                .hasMessageContaining("does not run as a child");
    }

    @Test
    @Tag("slow")
    void aClassAdoptsTheAnnotationInARollingUpdateAndKeepsItsRows() {
        List<String> properties = Market.properties(EntityContract.withStore(Clusters.h2()));
        try (ConfigurableApplicationContext old = start(properties, "long-form")) {
            assertThat(count(old)).containsOnly(1L);
            try (ConfigurableApplicationContext updated = start(properties, "short-form")) {
                assertThat(count(updated)).containsOnly(2L);
                SpringApplication.exit(old);
                assertThat(count(updated)).containsOnly(3L);
            }
        }
    }

    @Test
    @Tag("slow")
    void withoutASupervisorAnEventIsRefusedInsteadOfHandledInTheTransaction() {
        try (ConfigurableApplicationContext context =
                start(List.of("distributed-supervisor.enabled=false"), "disabled")) {
            assertThatThrownBy(() -> context.publishEvent(new Listeners.Placed("a", "")))
                    .hasMessageContainingAll("'booking'", "disabled");
        }
    }

    @Test
    void theIdOfAnEventOutsideADeliveryNamesTheRemedy() {
        assertThatThrownBy(DurableEvent::id).hasMessageContaining("@AutoConfigureTestSupervisor");
    }

    @Test
    @Tag("slow")
    void aListenerWithoutItsTableStopsTheStartUntilTheNamedScriptHasRun() {
        assertThatThrownBy(() -> startAfterScripts(SchemaScript.FOLDER + "schema", "without-messages")
                        .close())
                .hasStackTraceContaining("needs the table '\"PUBLIC\".supervised_message'")
                .satisfies(failure -> assertThat(actionOf(failure))
                        .contains(SchemaScript.of(Dialect.H2).path()));

        try (ConfigurableApplicationContext context = startAfterScripts(SchemaScript.FOLDER + "schema")) {
            assertThat(count(context)).containsOnly(1L);
        }
    }

    private static String actionOf(Throwable failure) {
        return failure instanceof InvalidSupervisorSetupException refusal
                ? refusal.action()
                : actionOf(failure.getCause());
    }

    private static ConfigurableApplicationContext startAfterScripts(String... scripts) {
        List<String> properties = new ArrayList<>(Market.properties(EntityContract.withStore(Clusters.h2())));
        properties.add("distributed-supervisor.store.initialize-schema=never");
        properties.add("spring.sql.init.mode=always");
        properties.add("spring.sql.init.schema-locations="
                + Stream.of(scripts)
                        .map(script -> "classpath:" + script + "-h2.sql")
                        .collect(Collectors.joining(",")));
        return start(properties, "short-form");
    }

    private static ConfigurableApplicationContext start(List<String> properties, String profile) {
        return new SpringApplicationBuilder(Market.class)
                .web(WebApplicationType.NONE)
                .profiles(profile)
                .properties(properties.toArray(String[]::new))
                .run();
    }

    private static LongStream count(ApplicationContext context) {
        return LongStream.range(0, 20)
                .map(id -> context.getBean(DistributedSupervisor.class)
                        .entity(Market.Counter.class, Long.toString(id))
                        .next());
    }
}
