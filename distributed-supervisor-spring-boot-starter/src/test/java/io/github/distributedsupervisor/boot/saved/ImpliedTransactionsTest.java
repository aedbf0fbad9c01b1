package io.github.distributedsupervisor.boot.saved;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.boot.autoconfigure.SupervisorRunner;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Which workers their methods make transactional, and what happens to those that cannot be. */
class ImpliedTransactionsTest {

    static class Counter implements Child, Stateful<Integer> {
        @Override
        public Integer captureState() {
            return 0;
        }

        @Override
        public void restoreState(Integer state) {}
    }

    interface Booking {
        @Transactional
        void book();
    }

    static class ByInterface extends Counter implements Booking {
        @Override
        public void book() {}
    }

    @Transactional
    static class ByClass extends Counter {
        public void book() {}
    }

    static class Reading extends Counter {
        @Override
        @Transactional
        public void onStart(ChildContext context) {}

        @Transactional(readOnly = true)
        public void read() {}

        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        public void waitForProvider() {}
    }

    @Durable(separateSql = true)
    static class Separate extends ByInterface {}

    @Durable(false)
    static class Unsaved extends ByInterface {}

    static class WithoutState implements Child, Booking {
        @Override
        public void book() {}
    }

    @ParameterizedTest
    @ValueSource(classes = {ByInterface.class, ByClass.class})
    void aWritingMethodMakesADurableWorkerTransactional(Class<?> type) {
        assertThat(ChildClass.of(type).transactional()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(classes = {Counter.class, Reading.class, Separate.class, Unsaved.class, WithoutState.class})
    void otherWorkersAreNotTransactional(Class<?> type) {
        assertThat(ChildClass.of(type).transactional()).isFalse();
    }

    private static <T> ApplicationContextRunner inMemory(Class<T> type) {
        return SupervisorRunner.create()
                .withBean(
                        type,
                        () -> BeanUtils.instantiateClass(type),
                        definition -> definition.setScope(BeanDefinition.SCOPE_PROTOTYPE));
    }

    @Test
    void withoutADatabaseTheStartAdvisesAnAttributeThatWorks() {
        inMemory(ByInterface.class)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("separateSql = true"));
        inMemory(Separate.class).run(context -> assertThat(context).hasNotFailed());
    }
}
