package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A worker with a state is durable unless it says otherwise. */
class ImpliedDurabilityTest {

    static class Tally implements Child, Stateful<Integer> {
        private int count;

        @Override
        public Object onCall(Object message) {
            if (message.equals("crash")) {
                throw new IllegalStateException("a bad call");
            }
            return ++count;
        }

        @Override
        public Integer captureState() {
            return count;
        }

        @Override
        public void restoreState(Integer state) {
            count = state;
        }
    }

    @Durable(false)
    static class Feed extends Tally {}

    static class InheritingFeed extends Feed {}

    @Durable
    static class SavedFeed extends Feed {}

    @Durable(value = false, fastFailover = true)
    static class Undecided extends Tally {}

    @Test
    void theNearestAnnotationDecides() {
        assertThat(ChildClass.of(Tally.class).durable()).isTrue();
        assertThat(ChildClass.of(InheritingFeed.class).durable()).isFalse();
        assertThat(ChildClass.of(SavedFeed.class).durable()).isTrue();
        assertThatIllegalArgumentException().isThrownBy(() -> ChildClass.of(Undecided.class));
    }

    /** The first node stands for one whose release does not save such a worker. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWorkerKeepsItsUnsavedStateInAnUpdateAndThenLosesNothingInACrash(boolean inDatabase) {
        AtomicBoolean updated = new AtomicBoolean();
        TestDatabase database = new TestDatabase();
        try (TestCluster cluster = TestCluster.of(1, builder -> {
            boolean saves = updated.get();
            builder.childType("tally", any -> saves ? new Tally() : new Feed());
            return inDatabase ? database.serve(builder) : builder;
        })) {
            cluster.first().startChild(ChildSpec.of("tally").name("a")).call("add");
            assertThatThrownBy(() -> cluster.first().call("a", "crash")).isInstanceOf(ChildInvocationException.class);
            assertThat(cluster.first().<Integer>call("a", "add")).isOne();

            updated.set(true);
            cluster.add();
            await().until(cluster::partitionsSpread);
            cluster.nodes.remove(0).leave();

            assertThat(cluster.first().<Integer>call("a", "add")).isEqualTo(2);
            assertThatThrownBy(() -> cluster.first().call("a", "crash")).isInstanceOf(ChildInvocationException.class);
            assertThat(cluster.first().<Integer>call("a", "add")).isEqualTo(3);
        }
    }
}
