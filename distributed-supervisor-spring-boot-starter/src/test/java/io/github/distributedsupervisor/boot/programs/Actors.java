package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.programs.Attempt.CheckedException;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** The class for each kind of child, whose name is its type. */
final class Actors {

    private Actors() {}

    abstract static class Annotated extends ActorChild {

        @Override
        @Transactional
        public void call() throws CheckedException, IOException {
            attempt().run();
        }

        @Override
        @Transactional
        public void once() throws CheckedException, IOException {
            attempt().run();
        }

        @Override
        @Transactional
        public void keyed(String key) throws CheckedException, IOException {
            attempt().run();
        }

        @Override
        @Transactional
        public void onCast(Object message) throws CheckedException, IOException {
            attempt().run();
        }

        @Override
        @Transactional
        public void onSchedule(Due due) throws CheckedException, IOException {
            attempt().run();
        }
    }

    abstract static class Periodic extends Annotated {

        @Scheduled(fixedRate = 1, timeUnit = TimeUnit.HOURS)
        @Transactional
        public void hourly() throws CheckedException, IOException {
            tick();
        }
    }

    @SupervisedChild(value = "PLAIN", onDemand = true, passivateAfter = "1ms")
    static class PlainActor extends ActorChild {
        @EventListener(condition = "#a0.state.type == 'PLAIN'")
        public void on(AvailabilityChangeEvent<Signal> event) throws CheckedException, IOException {
            hear(event.getState());
        }
    }

    @SupervisedChild(value = "PLAIN_ANNOTATED", onDemand = true, passivateAfter = "1ms")
    static class PlainAnnotatedActor extends Annotated {
        @EventListener(condition = "#a0.state.type == 'PLAIN_ANNOTATED'")
        @Transactional
        public void on(AvailabilityChangeEvent<Signal> event) throws CheckedException, IOException {
            hear(event.getState());
        }
    }

    @Durable
    @SupervisedChild(value = "DURABLE", onDemand = true, passivateAfter = "1ms")
    static class DurableActor extends ActorChild {
        @EventListener(condition = "#a0.state.type == 'DURABLE'")
        public void on(AvailabilityChangeEvent<Signal> event) throws CheckedException, IOException {
            hear(event.getState());
        }
    }

    @Durable(separateSql = true)
    @SupervisedChild(value = "DURABLE_ANNOTATED", onDemand = true, passivateAfter = "1ms")
    static class DurableAnnotatedActor extends Annotated {
        @EventListener(condition = "#a0.state.type == 'DURABLE_ANNOTATED'")
        @Transactional
        public void on(AvailabilityChangeEvent<Signal> event) throws CheckedException, IOException {
            hear(event.getState());
        }
    }

    @Durable(separateSql = true)
    @SupervisedChild(value = "DURABLE_PERIODIC", onDemand = true, passivateAfter = "1ms")
    static class DurablePeriodicActor extends Periodic {
        @EventListener(condition = "#a0.state.type == 'DURABLE_PERIODIC'")
        @Transactional
        public void on(AvailabilityChangeEvent<Signal> event) throws CheckedException, IOException {
            hear(event.getState());
        }
    }

    @Durable(transactional = true)
    @SupervisedChild(value = "TRANSACTIONAL", onDemand = true, passivateAfter = "1ms")
    static class TransactionalActor extends ActorChild {
        @EventListener(condition = "#a0.state.type == 'TRANSACTIONAL'")
        public void on(AvailabilityChangeEvent<Signal> event) throws CheckedException, IOException {
            hear(event.getState());
        }
    }

    @Durable(transactional = true)
    @SupervisedChild(value = "TRANSACTIONAL_ANNOTATED", onDemand = true, passivateAfter = "1ms")
    static class TransactionalAnnotatedActor extends Annotated {
        @EventListener(condition = "#a0.state.type == 'TRANSACTIONAL_ANNOTATED'")
        @Transactional
        public void on(AvailabilityChangeEvent<Signal> event) throws CheckedException, IOException {
            hear(event.getState());
        }
    }

    @Durable(transactional = true)
    @SupervisedChild(value = "TRANSACTIONAL_PERIODIC", onDemand = true, passivateAfter = "1ms")
    static class TransactionalPeriodicActor extends Periodic {
        @EventListener(condition = "#a0.state.type == 'TRANSACTIONAL_PERIODIC'")
        @Transactional
        public void on(AvailabilityChangeEvent<Signal> event) throws CheckedException, IOException {
            hear(event.getState());
        }
    }

    @SupervisedEntity(value = "DURABLE_ENTITY", passivateAfter = "1ms", transactional = false)
    static class DurableEntityActor extends ActorChild {}

    @SupervisedEntity(value = "DURABLE_ENTITY_ANNOTATED", passivateAfter = "1ms", transactional = false)
    static class DurableEntityAnnotatedActor extends Annotated {}

    @SupervisedEntity(value = "TRANSACTIONAL_ENTITY", passivateAfter = "1ms")
    static class TransactionalEntityActor extends ActorChild {}

    @SupervisedEntity(value = "TRANSACTIONAL_ENTITY_ANNOTATED", passivateAfter = "1ms")
    static class TransactionalEntityAnnotatedActor extends Annotated {}
}
