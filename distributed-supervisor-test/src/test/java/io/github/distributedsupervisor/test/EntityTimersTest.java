package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EntityTimersTest {

    private static final Duration LONG = Duration.ofSeconds(10);

    @SupervisedEntity("beating")
    static class Beating extends EntityChild<Integer> {
        Beating() {
            super(0);
        }

        @Override
        public void onStart(ChildContext context) {
            context.scheduleAtFixedRate(LONG, LONG, () -> setState(state() + 1));
        }

        @Override
        public Object onCall(Object message) {
            switch (message.toString()) {
                case "once" -> context().schedule(LONG, () -> {});
                case "delay" -> context().scheduleAtFixedRate(LONG, Duration.ofSeconds(1), () -> {});
                case "period" -> context().scheduleAtFixedRate(Duration.ZERO, LONG, () -> {});
                default -> {}
            }
            return state();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"once", "delay", "period"})
    void onlyOnStartMaySetALongTimerBecauseEachInstanceSetsItAgain(String timer) {
        ChildProbe<Beating> probe = ChildProbe.of(Beating.class).start();

        assertThatThrownBy(() -> probe.call(timer)).hasMessageContainingAll("cannot set a timer", "call remind");

        probe.move();
        probe.advance(LONG);
        assertThat(probe.<Integer>call("beats")).isOne();
    }
}
