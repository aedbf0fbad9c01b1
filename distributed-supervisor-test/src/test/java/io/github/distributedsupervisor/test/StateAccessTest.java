package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisedEntity;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** An entity cannot change its state where that would not be saved. */
class StateAccessTest {

    interface Till {
        void count();

        int total();

        int readElsewhere();

        void replaceElsewhere();

        int doubleElsewhere();
    }

    @SupervisedEntity("till")
    static class TillChild extends EntityChild<Integer> implements Till {
        final transient List<String> seenInStop = new ArrayList<>();

        TillChild() {
            super(0);
        }

        @Override
        public void count() {
            setState(state() + 1);
        }

        @Override
        public int total() {
            return state();
        }

        @Override
        public int readElsewhere() {
            return CompletableFuture.supplyAsync(this::total).join();
        }

        @Override
        public void replaceElsewhere() {
            CompletableFuture.runAsync(() -> setState(7)).join();
        }

        @Override
        public int doubleElsewhere() {
            int total = state();
            return CompletableFuture.supplyAsync(() -> 2 * total).join();
        }

        @Override
        public void onStop(StopReason reason) {
            seenInStop.add("total " + state());
            try {
                setState(0);
            } catch (IllegalStateException e) {
                seenInStop.add(String.valueOf(e.getMessage()));
            }
        }
    }

    private final ChildProbe<TillChild> probe = ChildProbe.of(TillChild.class).start();
    private final Till till = probe.as(Till.class);

    @Test
    void anotherThreadCanUseOnlyALocalVariable() {
        till.count();

        assertThatThrownBy(till::readElsewhere).hasMessageContainingAll("must not call state()", "local variable");
        assertThatThrownBy(till::replaceElsewhere).hasMessageContaining("must not call setState on the thread");
        assertThat(till.doubleElsewhere()).isEqualTo(2);
    }

    @Test
    void onStopCanReadTheStateButNotReplaceIt() {
        till.count();
        TillChild stopped = probe.child();

        probe.move();

        assertThat(stopped.seenInStop).hasSize(2).startsWith("total 1");
        assertThat(stopped.seenInStop.get(1)).contains("must not call setState in onStop");
        assertThat(till.total()).isOne();
    }

    interface Safe {
        int add(int amount);
    }

    @SupervisedEntity("safe")
    static class SafeChild extends EntityChild<Integer> implements Safe {

        SafeChild() {
            super(0);
        }

        @Override
        public int add(int amount) {
            setState(state() + amount);
            if (state() < 0) {
                throw new IllegalArgumentException("overdrawn");
            }
            return state();
        }

        @Override
        public void onStop(StopReason reason) {
            context().checkpoint();
        }
    }

    @Test
    void onStopCannotSaveWhatWasRolledBack() {
        Safe safe = ChildProbe.of(SafeChild.class).start().as(Safe.class);
        safe.add(5);

        assertThatThrownBy(() -> safe.add(-9)).hasMessageContaining("overdrawn");

        assertThat(safe.add(1)).isEqualTo(6);
    }

    @Test
    void aTestCanReadTheObjectOfItsProbe() {
        till.count();

        assertThat(probe.child().total()).isOne();
    }
}
