package io.github.distributedsupervisor.boot.internal.listeners;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.PayloadApplicationEvent;

/** An event that fits no listener is reported, so a listener must not claim the events of others. */
class EventSelectionTest {

    record Placed(String id) {}

    record Shipped(String id) {}

    interface Listener {
        void on(Placed event);

        void on(List<Placed> events);
    }

    @ParameterizedTest
    @ValueSource(classes = {Placed.class, List.class})
    void onlyItsOwnEventsFitAListener(Class<?> parameter) throws Exception {
        Method method = Listener.class.getMethod("on", parameter);
        EventSelection selection = new EventSelection("listener", Listener.class, method, event -> {});

        assertThat(selection.fits(new PayloadApplicationEvent<>(this, new Placed("1"))))
                .isTrue();
        assertThat(selection.fits(new PayloadApplicationEvent<>(this, new Shipped("1"))))
                .isFalse();
    }
}
