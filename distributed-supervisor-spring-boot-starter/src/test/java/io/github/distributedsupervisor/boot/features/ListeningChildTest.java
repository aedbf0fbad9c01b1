package io.github.distributedsupervisor.boot.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.EventListener;
import reactor.core.publisher.Mono;

/** The workers of a node get the events about that node through their mailboxes. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class ListeningChildTest {

    private static final AtomicInteger INSTANCES = new AtomicInteger();

    record Price(int cents) implements AvailabilityState {}

    record Asked() implements AvailabilityState {}

    record AskedLater() implements AvailabilityState {}

    record Shared() implements AvailabilityState {}

    record Broken() implements AvailabilityState {}

    record Hold(CompletableFuture<String> gate) implements AvailabilityState {}

    record Closing() implements AvailabilityState {}

    interface Ear {
        List<String> heard();
    }

    /** The superclass of a child and of a bean. */
    static class Hearing {
        final List<String> heard = new ArrayList<>();

        @EventListener
        void shared(AvailabilityChangeEvent<Shared> event) {
            heard.add("shared");
        }
    }

    static class EarChild extends Hearing implements Ear, Child, ApplicationListener<AvailabilityChangeEvent<Closing>> {

        EarChild() {
            INSTANCES.incrementAndGet();
        }

        @EventListener(condition = "#price.state.cents() > 0")
        void price(AvailabilityChangeEvent<Price> price) {
            heard.add("price " + price.getState().cents());
        }

        @EventListener
        AvailabilityChangeEvent<Price> asked(AvailabilityChangeEvent<Asked> event) {
            return new AvailabilityChangeEvent<>(this, new Price(7));
        }

        @EventListener
        Mono<AvailabilityChangeEvent<Price>> askedLater(AvailabilityChangeEvent<AskedLater> event) {
            return Mono.just(new AvailabilityChangeEvent<>(this, new Price(8)));
        }

        @EventListener
        void hold(AvailabilityChangeEvent<Hold> hold) {
            hold.getState().gate().join();
        }

        @EventListener
        void broken(AvailabilityChangeEvent<Broken> event) {
            throw new IllegalStateException("as told");
        }

        @Override
        public void onApplicationEvent(AvailabilityChangeEvent<Closing> event) {
            heard.add("closing");
        }

        @Override
        public List<String> heard() {
            return List.copyOf(heard);
        }
    }

    @Durable
    static class DurableEarChild extends EarChild implements Stateful<List<String>> {

        @Override
        public List<String> captureState() {
            return heard();
        }

        @Override
        public void restoreState(List<String> state) {
            heard.addAll(state);
        }
    }

    static class DurableEars {
        @Bean
        @Scope("prototype")
        DurableEarChild ear() {
            return new DurableEarChild();
        }
    }

    static class Ears {
        @Bean
        @Scope("prototype")
        EarChild ear() {
            return new EarChild();
        }

        @Bean
        Hearing bean() {
            return new Hearing();
        }
    }

    private static Applications applications;

    private static void publish(ApplicationContext context, AvailabilityState... states) {
        Stream.of(states).forEach(state -> AvailabilityChangeEvent.publish(context, state));
    }

    @BeforeAll
    static void start() {
        applications = new Applications(2, Ears.class, EarChild.class, "distributed-supervisor.mailbox.capacity=50");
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
    void getsEventsInOrderAndNoOtherInstanceIsMade(Where where) {
        Ear ear = applications.create(where, Ear.class);
        ApplicationContext context = applications.context(where);
        int instances = INSTANCES.get();

        publish(context, new Price(1), new Price(0), new Closing(), new Shared(), new Price(2));

        assertThat(ear.heard()).containsExactly("price 1", "closing", "shared", "price 2");
        assertThat(context.getBean("bean", Hearing.class).heard).contains("shared");
        assertThat(INSTANCES).hasValue(instances);
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN_BEAN", "LOCAL_CHILD"})
    void resultIsPublished(Where where) {
        Ear ear = applications.create(where, Ear.class);

        publish(applications.context(where), new Asked());
        publish(applications.context(where), new AskedLater());

        await().untilAsserted(() -> assertThat(ear.heard()).containsExactly("price 7", "price 8"));
    }

    @Test
    void allChildrenOfThisNodeAndNoOthersGetIt() {
        Ear one = applications.create(Where.LOCAL_CHILD, Ear.class);
        Ear other = applications.create(Where.LOCAL_CHILD, Ear.class);

        publish(applications.node(0), new Price(1));
        publish(applications.node(1), new Price(2));

        assertThat(one.heard()).containsExactly("price 1");
        assertThat(other.heard()).containsExactly("price 1");
    }

    @Test
    void nextInstanceGetsTheEventsThatWaitedAtACrash() {
        Ear ear = applications.create(Where.LOCAL_CHILD, Ear.class);
        Hold hold = new Hold(new CompletableFuture<String>().completeOnTimeout("", 5, TimeUnit.SECONDS));

        publish(applications.node(0), new Price(1), hold, new Broken(), new Price(2));
        hold.gate().complete("open");

        assertThat(ear.heard()).containsExactly("price 2");
    }

    @Test
    void durableChildKeepsWhatAnEventHasChanged() {
        try (Applications durable = new Applications(1, DurableEars.class, DurableEarChild.class)) {
            Ear ear = durable.create(Where.LOCAL_CHILD, Ear.class);

            publish(durable.node(0), new Price(1), new Broken(), new Price(2));

            assertThat(ear.heard()).containsExactly("price 1", "price 2");
        }
    }

    @Test
    void fullMailboxIsLogged(CapturedOutput output) {
        Ear ear = applications.create(Where.LOCAL_CHILD, Ear.class);
        Hold hold = new Hold(new CompletableFuture<String>().completeOnTimeout("", 5, TimeUnit.SECONDS));
        publish(applications.node(0), hold);
        await().until(() ->
                hold.gate().getNumberOfDependents() > 1 || hold.gate().isDone());

        for (int cents = 1; cents <= 51; cents++) {
            publish(applications.node(0), new Price(cents));
        }
        hold.gate().complete("open");

        await().ignoreExceptions().until(() -> ear.heard().size() == 50);
        await().untilAsserted(() ->
                assertThat(output).contains(applications.lastChild(), "AvailabilityChangeEvent", "mailbox.capacity"));
    }
}
