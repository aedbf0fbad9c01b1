package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What children publish and hear, with the turns and commits of a real node. */
class ProbedTopicsTest {

    interface Meter {
        void read(int value);

        int last();
    }

    static class Refused extends RuntimeException {}

    /** Publishes each value before it looks at it. A negative one fails. */
    abstract static class MeterChild implements Meter, Child, Stateful<Integer> {

        private ChildContext context;
        private int last;

        @Override
        public void onStart(ChildContext given) {
            context = given;
            given.subscribe(given.supervisor().topic("resets", Integer.class), this::read, () -> last = -1);
        }

        @Override
        public void read(int value) {
            last = value;
            context.supervisor().topic("readings", Integer.class).publish(value);
            if (value < 0) {
                throw new Refused();
            }
        }

        @Override
        public int last() {
            return last;
        }

        @Override
        public void onStop(StopReason reason) {
            context.supervisor().topic("stops", String.class).publish(reason.name());
        }

        @Override
        public Integer captureState() {
            return last;
        }

        @Override
        public void restoreState(Integer state) {
            last = state;
        }
    }

    @Durable(false)
    @SupervisedChild("plain")
    public static class PlainMeter extends MeterChild {}

    @Durable
    @SupervisedChild("durable")
    public static class DurableMeter extends MeterChild {}

    @Durable(transactional = true)
    @SupervisedChild("transactional")
    public static class TransactionalMeter extends MeterChild {}

    private final List<Object> heard = new ArrayList<>();

    private ChildProbe<? extends MeterChild> start(Class<? extends MeterChild> type) {
        ChildProbe<? extends MeterChild> probe = ChildProbe.of(type).start();
        probe.topic("readings", Integer.class).subscribe(heard::add, () -> heard.add("missed"));
        return probe;
    }

    @ParameterizedTest
    @ValueSource(classes = {PlainMeter.class, DurableMeter.class, TransactionalMeter.class})
    void childHearsBetweenItsCallsAlsoAfterAMove(Class<? extends MeterChild> type) {
        ChildProbe<? extends MeterChild> probe = start(type);
        probe.topic("stops", String.class).subscribe(heard::add);

        probe.topic("resets", Integer.class).publish(1);
        probe.move();
        assertThat(probe.as(Meter.class).last()).isEqualTo(1);
        probe.topic("resets", Integer.class).publish(2);
        assertThat(heard).containsExactly(1, "HANDOFF", 2);

        probe.topic("resets", String.class).publish("of another type");
        assertThat(probe.as(Meter.class).last()).isEqualTo(-1);
    }

    @ParameterizedTest
    @ValueSource(classes = {DurableMeter.class, TransactionalMeter.class})
    void nobodyHearsOfATurnThatIsNotSaved(Class<? extends MeterChild> type) {
        ChildProbe<? extends MeterChild> probe = start(type);

        probe.as(Meter.class).read(1);
        assertThatThrownBy(() -> probe.as(Meter.class).read(-2)).isInstanceOf(RuntimeException.class);
        probe.advance(Duration.ofMinutes(1));
        probe.as(Meter.class).read(3);

        assertThat(heard).containsExactly(1, 3);
    }

    @SupervisedEntity("late")
    public static class LateEntity extends EntityChild<Integer> implements Runnable {

        public LateEntity() {
            super(0);
        }

        @Override
        public void run() {
            context().subscribe(context().supervisor().topic("resets", Integer.class), this::setState, () -> {});
        }
    }

    @Test
    void entityCannotSubscribeAfterItsStart() {
        Runnable entity = ChildProbe.of(LateEntity.class).start().as(Runnable.class);

        assertThatThrownBy(entity::run).hasMessageContaining("only in onStart");
    }

    @Test
    void plainWorkerPublishesAtOnce() {
        Meter meter = start(PlainMeter.class).as(Meter.class);

        assertThatThrownBy(() -> meter.read(-2)).isInstanceOf(RuntimeException.class);

        assertThat(heard).containsExactly(-2);
    }

    @Test
    void messageWhoseCommitIsRefusedPublishesOnlyWithItsRetry() {
        ChildProbe<? extends MeterChild> probe = start(TransactionalMeter.class);

        probe.failNextCommit();
        probe.messages(Meter.class).read(1);
        probe.advance(Duration.ofMinutes(1));

        assertThat(heard).containsExactly(1);
    }

    @Test
    void commitWithoutAnAnswerIsAGap() {
        ChildProbe<? extends MeterChild> probe = start(TransactionalMeter.class);

        probe.loseNextCommitAnswer();
        probe.messages(Meter.class).read(1);
        probe.advance(Duration.ofMinutes(1));

        assertThat(probe.as(Meter.class).last()).isEqualTo(1);
        assertThat(heard).containsExactly("missed");
    }
}
