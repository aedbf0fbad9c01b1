package io.github.distributedsupervisor.boot.actuate;

import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;

/**
 * Spring's availability, which is also broken or refuses traffic while the supervisor objects. The reason is the source
 * of the last change.
 *
 * <p>The objections are asked for each time, and are not published. An event that ended one could undo a refusal of
 * Spring or the application, and would run the application's listeners for its start again. A thread that published
 * them might not survive an {@code OutOfMemoryError}.
 */
final class SupervisorAvailability extends ApplicationAvailabilityBean {

    private final Supplier<Optional<String>> whyNotLive;
    private final Supplier<Optional<String>> whyNotReady;

    SupervisorAvailability(Supplier<Optional<String>> whyNotLive, Supplier<Optional<String>> whyNotReady) {
        this.whyNotLive = whyNotLive;
        this.whyNotReady = whyNotReady;
    }

    @Override
    public <S extends AvailabilityState> @Nullable AvailabilityChangeEvent<S> getLastChangeEvent(Class<S> stateType) {
        AvailabilityChangeEvent<S> published = super.getLastChangeEvent(stateType);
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
