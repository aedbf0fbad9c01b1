package io.github.distributedsupervisor.compatibility.payloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.compatibility.payloads.Payloads.Address;
import io.github.distributedsupervisor.compatibility.payloads.Payloads.Cached;
import io.github.distributedsupervisor.compatibility.payloads.Payloads.Fact;
import io.github.distributedsupervisor.compatibility.payloads.Payloads.Filled;
import io.github.distributedsupervisor.compatibility.payloads.Payloads.Hidden;
import io.github.distributedsupervisor.compatibility.payloads.Payloads.Holder;
import io.github.distributedsupervisor.compatibility.payloads.Payloads.Hook;
import io.github.distributedsupervisor.compatibility.payloads.Payloads.Inherited;
import io.github.distributedsupervisor.compatibility.payloads.Payloads.Order;
import io.github.distributedsupervisor.compatibility.payloads.Payloads.OwnList;
import io.github.distributedsupervisor.compatibility.payloads.Payloads.Rejected;
import io.github.distributedsupervisor.compatibility.payloads.Payloads.Restored;
import io.github.distributedsupervisor.compatibility.payloads.Payloads.RushOrder;
import io.github.distributedsupervisor.compatibility.payloads.Payloads.Sourced;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.ChildProbe;
import io.github.distributedsupervisor.test.TestSupervisor;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.util.unit.DataSize;
import tools.jackson.databind.json.JsonMapper;

/** An event or durable message arrives whole, or is refused. */
class PayloadsIT {

    private static ConfigurableApplicationContext context;

    @AutoConfigurationPackage
    @AutoConfigureTestSupervisor
    static class Application {
        final List<Fact> received = new ArrayList<>();

        @DurableEventListener("facts")
        void on(Fact fact) {
            received.add(fact);
        }

        @DurableEventListener("hooks")
        void onHook(Hook hook) {}
    }

    interface Box {
        void put(Object value);
    }

    @SupervisedEntity("box")
    static class BoxChild extends EntityChild<Object> implements Box {
        BoxChild() {
            super("");
        }

        @Override
        public void put(Object value) {
            setState(value);
        }
    }

    record Placed(Order order) {}

    record Uploaded(List<DataSize> sizes) {}

    static class OnPlaced {
        @DurableEventListener("placed")
        void on(Placed event) {}
    }

    static class OnUploaded {
        @DurableEventListener("uploaded")
        void on(Uploaded event) {}
    }

    private static ConfigurableApplicationContext start(String packages, Class<?>... beans) {
        return new SpringApplicationBuilder(Application.class)
                .sources(beans)
                .web(WebApplicationType.NONE)
                .properties("distributed-supervisor.message-packages=" + packages)
                .run();
    }

    @BeforeAll
    static void startShared() {
        context = start("");
    }

    @AfterAll
    static void stop() {
        context.close();
    }

    private static Fact deliver(Object event) {
        List<Fact> received = context.getBean(Application.class).received;
        context.getBean(TestSupervisor.class).reset();
        received.clear();
        context.publishEvent(event);
        context.getBean(TestSupervisor.class).deliver();
        assertThat(received).hasSize(1);
        return received.get(0);
    }

    static Stream<Arguments> incomplete() {
        Order order = new Order();
        return Stream.of(
                        Stream.of(
                                        order,
                                        new RushOrder(),
                                        new Holder(order),
                                        new Holder(List.of(new Holder(order))),
                                        new Holder(Map.of("a", order)),
                                        new Holder(Map.of(order, 1)),
                                        new Holder(Optional.of(order)),
                                        new Holder(new Order[] {order}),
                                        new Holder(new OwnList(order)))
                                .map(value -> Arguments.of(value, "send its id")),
                        Stream.of(
                                        new Hidden("a"),
                                        new Inherited("a"),
                                        new Holder(List.of(new Hidden(1))),
                                        new Filled("a"),
                                        new Holder(new OwnList(new Hidden("a"))),
                                        new Rejected("a"))
                                .map(value -> Arguments.of(value, "is transient")),
                        Stream.of(
                                        new Sourced("a"),
                                        new Holder(new Sourced("a")),
                                        new Holder(new PayloadApplicationEvent<>("a", "b")))
                                .map(value -> Arguments.of(value, "source is not saved")))
                .flatMap(each -> each);
    }

    @ParameterizedTest
    @MethodSource("incomplete")
    void aValueThatWouldArriveIncompleteIsRefused(Fact value, String advice) {
        Box box = context.getBean(DistributedSupervisor.class).messages().to(Box.class, "1");

        assertThatThrownBy(() -> context.publishEvent(value))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContainingAll("listener 'facts'", advice);
        assertThatThrownBy(() -> box.put(value))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContainingAll("child 'box:1'", advice);
    }

    static Stream<Object> whole() {
        return Stream.of(
                new Address("Rome"),
                Order.class,
                new Hidden(null),
                new Filled(),
                new Restored("a"),
                Date.from(Instant.EPOCH),
                Locale.ITALY);
    }

    @ParameterizedTest
    @MethodSource("whole")
    void aValueThatLosesNothingArrives(Object value) {
        assertThat(deliver(new Holder(value))).usingRecursiveComparison().isEqualTo(new Holder(value));
    }

    @Test
    void cachesOfTheApplicationAreNoLoss() {
        Cached cached = new Cached();
        assertThat(cached.hashCode() + cached.getUpper()).isEqualTo("97A");

        assertThat(deliver(cached)).isEqualTo(cached);
    }

    @Test
    void anExplicitPayloadEventDeliversItsPayload() {
        assertThat(deliver(new PayloadApplicationEvent<>(this, new Holder("a"))))
                .isEqualTo(new Holder("a"));
    }

    @Test
    void valuesOfTheWebArriveWithoutASetting() {
        Hook hook = new Hook(
                HttpStatus.CREATED,
                HttpStatusCode.valueOf(599),
                HttpMethod.POST,
                List.of(MediaType.valueOf("text/plain;charset=UTF-8")),
                JsonMapper.shared().readTree("{\"a\":[1,2.5,null]}"));

        Hook copy = (Hook) deliver(hook);

        assertThat(copy).isEqualTo(hook);
        assertThat(copy.method()).isSameAs(HttpMethod.POST);
    }

    @Test
    void callsAndStatesKeepTheirRules() {
        context.getBean(DistributedSupervisor.class).entity(Box.class, "2").put(List.of(new Order(), new Hidden("a")));
    }

    @Test
    void noRefusalAdvisesATransientField() {
        assertThatThrownBy(() -> context.publishEvent(new Holder(InputStream.nullInputStream())))
                .hasMessageContaining("field 'value'")
                .hasMessageNotContaining("transient");
    }

    @Test
    void aProbeRefusesTheSame() {
        ChildProbe<BoxChild> probe =
                ChildProbe.of(BoxChild.class, arguments -> new BoxChild()).start();

        assertThatThrownBy(() -> probe.messages(Box.class).put(new Order())).hasMessageContaining("send its id");
    }

    @Test
    void aDeclaredEntityFailsTheStart() {
        assertThatThrownBy(() -> start("", OnPlaced.class).close())
                .rootCause()
                .hasMessageContainingAll("OnPlaced.on", "field 'order'", "send its id");
    }

    @Test
    void aDeclaredClassOfALibraryFailsTheStartUntilItsPackageIsListed() {
        String library = DataSize.class.getPackageName();
        assertThatThrownBy(() -> start("", OnUploaded.class).close())
                .rootCause()
                .hasMessageContainingAll("OnUploaded.on", "field 'sizes'", "message-packages=" + library);

        try (ConfigurableApplicationContext listed = start(library, OnUploaded.class)) {
            listed.publishEvent(new Uploaded(List.of(DataSize.ofBytes(1))));
            listed.getBean(TestSupervisor.class).deliver();
        }
    }
}
