package io.github.distributedsupervisor.multijvm.mailing;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Has an entity and a worker beside its {@link Mailings}, and sets nothing. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableScheduling
public class MailingApplication implements SmartInitializingSingleton {

    public static final String WORKER = "feed";

    private long createdNanos;

    /** The entity. */
    public interface Counter {
        int add();
    }

    @SupervisedEntity(value = "counter", passivateAfter = "30m", expireAfter = "30d")
    static class CounterChild extends EntityChild<Integer> implements Counter {

        CounterChild() {
            super(0);
        }

        @Override
        public int add() {
            setState(state() + 1);
            return state();
        }
    }

    @SupervisedChild(WORKER)
    static class FeedChild implements Child {}

    @Bean
    ChildSpec feed() {
        return ChildSpec.of(FeedChild.class).name(WORKER);
    }

    @Override
    public void afterSingletonsInstantiated() {
        createdNanos = System.nanoTime();
    }

    /** When all beans existed, so that a plain application could have served. */
    public long createdNanos() {
        return createdNanos;
    }
}
