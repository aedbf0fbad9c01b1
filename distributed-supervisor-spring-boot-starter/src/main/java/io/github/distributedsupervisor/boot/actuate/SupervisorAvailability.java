package io.github.distributedsupervisor.boot.actuate;

import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.core.Ordered;

/**
 * Spring's availability, which is also broken or refuses traffic while the supervisor objects. The reason is the source
 * of the last change.
 *
 * <p>The objections are asked for each time, because a thread might not survive an {@code OutOfMemoryError}. They are kept
 * apart from what Spring and the application publish, so the end of one never undoes their refusal.
 * {@link AvailabilityAnnouncer} tells the listeners of the result.
 */
final class SupervisorAvailability extends ApplicationAvailabilityBean implements Ordered {

    private final Supplier<Optional<String>> whyNotLive;
    private final Supplier<Optional<String>> whyNotReady;

    SupervisorAvailability(Supplier<Optional<String>> whyNotLive, Supplier<Optional<String>> whyNotReady) {
        this.whyNotLive = whyNotLive;
        this.whyNotReady = whyNotReady;
    }

    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
        if (!(event instanceof AvailabilityAnnouncer.Announcement)) {
            super.onApplicationEvent(event);
        }
    }

    /** It knows of a change before any other listener hears of it. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    /** Returns the last event of Spring or the application. */
    <S extends AvailabilityState> @Nullable AvailabilityChangeEvent<S> lastPublished(Class<S> stateType) {
        return super.getLastChangeEvent(stateType);
    }

    @Override
    public <S extends AvailabilityState> @Nullable AvailabilityChangeEvent<S> getLastChangeEvent(Class<S> stateType) {
        AvailabilityChangeEvent<S> published = lastPublished(stateType);
        if (published == null) {
            return null;
        }
        if (published.getState() == LivenessState.CORRECT) {
            return unless(whyNotLive.get(), stateType.cast(LivenessState.BROKEN), published);
        }
        if (published.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
            return unless(whyNotReady.get(), stateType.cast(ReadinessState.REFUSING_TRAFFIC), published);
        }
        return published;
    }

    private static <S extends AvailabilityState> AvailabilityChangeEvent<S> unless(
            Optional<String> objection, S instead, AvailabilityChangeEvent<S> published) {
        return objection
                .map(reason -> new AvailabilityChangeEvent<>(reason, instead))
                .orElse(published);
    }
}
