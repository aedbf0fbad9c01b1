package io.github.distributedsupervisor.boot.probes.entities;

import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** Has a package of its own, so that it finds no worker. */
@EnableAutoConfiguration
public class OnlyEntities {

    public interface Bell {
        void ring();
    }

    @SupervisedEntity("bell")
    static class BellChild extends EntityChild<Integer> implements Bell {
        BellChild() {
            super(0);
        }

        @Override
        public void ring() {
            setState(state() + 1);
        }
    }
}
