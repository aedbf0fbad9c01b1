package io.github.distributedsupervisor.boot.market;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.Once;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Profile;
import org.springframework.context.annotation.Role;

/** An application with entities and durable listeners. */
@EnableAutoConfiguration
@Import({Orders.class, Listeners.class})
class Market {

    interface Counter {
        @Once
        long next();
    }

    @Profile("long-form")
    @Durable(transactional = true)
    @SupervisedChild(value = "counter", onDemand = true)
    static class LongCounter implements Counter, Child, Stateful<Long> {
        private long count;

        @Override
        public long next() {
            return ++count;
        }

        @Override
        public Long captureState() {
            return count;
        }

        @Override
        public void restoreState(Long saved) {
            count = saved;
        }
    }

    @Profile("!long-form")
    @SupervisedEntity("counter")
    static class ShortCounter extends EntityChild<Long> implements Counter {

        ShortCounter() {
            super(0L);
        }

        @Override
        public long next() {
            setState(state() + 1);
            return state();
        }
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static Advisor closingAdvice() {
        NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor((MethodInterceptor) call -> {
            call.proceed();
            throw new Cart.Closed();
        });
        advisor.setMappedName("addLast");
        advisor.setClassFilter(Cart.class::isAssignableFrom);
        advisor.setOrder(0);
        return advisor;
    }

    static List<String> properties(List<String> others) {
        return Stream.concat(
                        others.stream(),
                        Stream.of(
                                        "store.initialize-schema=always",
                                        "cluster.name=market-" + UUID.randomUUID(),
                                        "sweep-interval=200ms",
                                        "lease=10s",
                                        "call-timeout=60s",
                                        "propagate=mdc",
                                        "restart.max-restarts=1",
                                        "messages.max-attempts=2",
                                        "messages.initial-delay=10ms",
                                        "messages.types.mail.concurrency=3",
                                        "messages.types.limited.rate=20/s")
                                .map(each -> "distributed-supervisor." + each))
                .toList();
    }
}
