package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.boot.internal.DaemonThread;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Publishes an event when the {@link SupervisorAvailability} differs from what listeners have heard last, for a probe
 * that a listener keeps in a file. While the supervisor has no objection, it publishes nothing.
 */
final class AvailabilityAnnouncer implements ApplicationListener<ContextRefreshedEvent>, DisposableBean {

    private static final Logger LOGGER = LogText.logger(AvailabilityAnnouncer.class);
    private static final long LOOK_MILLIS = 250;

    private final ConfigurableApplicationContext context;
    private final List<Topic<?>> topics = List.of(new Topic<>(LivenessState.class), new Topic<>(ReadinessState.class));
    private @Nullable ScheduledThreadPoolExecutor thread;

    /** An event of this class only repeats the availability, and does not change it. */
    static final class Announcement<S extends AvailabilityState> extends AvailabilityChangeEvent<S> {

        private static final long serialVersionUID = 1L;

        Announcement(Object source, S state) {
            super(source, state);
        }
    }

    AvailabilityAnnouncer(ConfigurableApplicationContext context) {
        this.context = context;
    }

    @Override
    public synchronized void onApplicationEvent(ContextRefreshedEvent event) {
        if (thread != null || !context.equals(event.getApplicationContext())) {
            return;
        }
        for (SupervisorAvailability availability : context.getBeansOfType(SupervisorAvailability.class, false, false)
                .values()) {
            context.addApplicationListener(new LastListener());
            thread = new ScheduledThreadPoolExecutor(
                    1, task -> DaemonThread.create("distributed-supervisor-availability", task));
            var unused = thread.scheduleWithFixedDelay(
                    () -> topics.forEach(topic -> look(topic, availability)), 0, LOOK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private static void look(Topic<?> topic, SupervisorAvailability availability) {
        try {
            topic.announce(availability);
        } catch (RuntimeException | Error e) {
            LOGGER.warn("A change of the availability has not reached all listeners", e);
        }
    }

    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    @Override
    public synchronized void destroy() {
        if (thread != null) {
            thread.shutdown();
        }
    }

    /** Is added after the listeners of all beans, and so hears of an event when they have handled it. */
    private final class LastListener implements ApplicationListener<AvailabilityChangeEvent<?>> {

        @Override
        public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
            for (Topic<?> topic : topics) {
                if (!(event instanceof Announcement) && topic.type.isInstance(event.getState())) {
                    topic.delivered.set(event);
                }
            }
        }

        @Override
        public boolean supportsAsyncExecution() {
            return false;
        }
    }

    /** Liveness or readiness. */
    private final class Topic<S extends AvailabilityState> {

        private final Class<S> type;

        /** An event of Spring or the application that has reached all listeners since the last look. */
        private final AtomicReference<@Nullable AvailabilityChangeEvent<?>> delivered = new AtomicReference<>();

        /** What the listeners have heard last; null until the first event has reached them. */
        private @Nullable AvailabilityState heard;

        /** Whether the last thing that they have heard is an objection of the supervisor. */
        private boolean objected;

        /** Whether another event came beside the last announcement, so that listeners may have got them in any order. */
        private boolean overlapped;

        Topic(Class<S> type) {
            this.type = type;
        }

        void announce(SupervisorAvailability availability) {
            AvailabilityChangeEvent<?> other = delivered.getAndSet(null);
            if (other != null) {
                heard = other.getState();
                objected = false;
            }
            AvailabilityChangeEvent<S> published = availability.lastPublished(type);
            AvailabilityChangeEvent<S> current = availability.getLastChangeEvent(type);
            if (current == null || heard == null || context.isClosed()) {
                return; // an objection ends when the context closes, which is no reason to accept traffic
            }
            boolean objects = !current.equals(published);
            if (!overlapped && (current.getState().equals(heard) || !(objects || objected))) {
                return;
            }
            heard = current.getState();
            objected = objects;
            try {
                context.publishEvent(new Announcement<>(current.getSource(), current.getState()));
            } finally {
                overlapped = delivered.get() != null || !Objects.equals(availability.lastPublished(type), published);
            }
        }
    }
}
