package io.github.distributedsupervisor.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.boot.availability.ReadinessState.ACCEPTING_TRAFFIC;
import static org.springframework.boot.availability.ReadinessState.REFUSING_TRAFFIC;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;

class AvailabilityAnnouncerTest {

    private static final Duration SEVERAL_LOOKS = Duration.ofMillis(600);

    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private final List<ReadinessState> heard = new CopyOnWriteArrayList<>();
    private final AtomicReference<Runnable> beforeNextEvent = new AtomicReference<>(() -> {});
    private volatile boolean standby;

    class Probe {
        @EventListener
        void on(AvailabilityChangeEvent<ReadinessState> event) {
            beforeNextEvent.getAndSet(() -> {}).run();
            heard.add(event.getState());
        }

        @EventListener(ContextClosedEvent.class)
        void closing() {
            standby = false;
            int before = heard.size();
            await().during(SEVERAL_LOOKS).until(() -> heard.size() >= before);
        }
    }

    @BeforeEach
    void start() {
        context.registerBean(Probe.class, Probe::new);
        context.registerBean(
                SupervisorAvailability.class,
                () -> new SupervisorAvailability(
                        Optional::empty, () -> Optional.of("standby").filter(any -> standby)));
        context.registerBean(AvailabilityAnnouncer.class, () -> new AvailabilityAnnouncer(context));
        context.refresh();
        publish(ACCEPTING_TRAFFIC);
    }

    @AfterEach
    void stop() {
        context.close();
    }

    private void publish(ReadinessState state) {
        AvailabilityChangeEvent.publish(context, state);
    }

    private void hears(ReadinessState... states) {
        await().during(SEVERAL_LOOKS).untilAsserted(() -> assertThat(heard).containsExactly(states));
    }

    private void becomeStandby() {
        standby = true;
        await().until(() -> heard.contains(REFUSING_TRAFFIC));
    }

    @Test
    void announcesAStandbyAndItsEndOnce() {
        hears(ACCEPTING_TRAFFIC);
        becomeStandby();

        standby = false;

        hears(ACCEPTING_TRAFFIC, REFUSING_TRAFFIC, ACCEPTING_TRAFFIC);
    }

    @Test
    void undoesNoRefusalOfTheApplication() {
        becomeStandby();
        publish(REFUSING_TRAFFIC);

        standby = false;

        hears(ACCEPTING_TRAFFIC, REFUSING_TRAFFIC, REFUSING_TRAFFIC);
    }

    @Test
    void objectsAgainWhenAStandbyIsSaidToAccept() {
        becomeStandby();

        publish(ACCEPTING_TRAFFIC);

        hears(ACCEPTING_TRAFFIC, REFUSING_TRAFFIC, ACCEPTING_TRAFFIC, REFUSING_TRAFFIC);
    }

    @Test
    void repeatsARefusalThatHasOvertakenTheEndOfAStandby() {
        becomeStandby();
        beforeNextEvent.set(() ->
                CompletableFuture.runAsync(() -> publish(REFUSING_TRAFFIC)).join());

        standby = false;

        hears(ACCEPTING_TRAFFIC, REFUSING_TRAFFIC, REFUSING_TRAFFIC, ACCEPTING_TRAFFIC, REFUSING_TRAFFIC);
    }

    @Test
    void standbyThatClosesDoesNotAccept() {
        becomeStandby();

        context.close();

        assertThat(heard).containsExactly(ACCEPTING_TRAFFIC, REFUSING_TRAFFIC);
    }
}
