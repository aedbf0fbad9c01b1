package io.github.distributedsupervisor.boot.callers;

import io.github.distributedsupervisor.Cast;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** An application with a transactional entity, one that is not transactional, and workers. */
@EnableAutoConfiguration
@Configuration(proxyBeanMethods = false)
class Points {

    interface Card {
        int add();

        int addOnce(@RequestKey String key);

        @Cast
        void addSoon();

        CompletableFuture<Integer> addLater();

        Mono<Integer> addAsMono();

        Flux<Integer> addAndWatch();

        int total();

        void cheat(boolean withCheckpoint);

        void cheatAndFail() throws IOException;

        CompletableFuture<Integer> cheatLater();
    }

    abstract static class Counter extends EntityChild<Integer> implements Card {
        Counter() {
            super(0);
        }

        @Override
        public int add() {
            setState(state() + 1);
            return state();
        }

        @Override
        public int addOnce(String key) {
            return add();
        }

        @Override
        public void addSoon() {
            add();
        }

        @Override
        public CompletableFuture<Integer> addLater() {
            return CompletableFuture.completedFuture(add());
        }

        @Override
        public Mono<Integer> addAsMono() {
            return Mono.just(add());
        }

        @Override
        public Flux<Integer> addAndWatch() {
            return Flux.just(add());
        }

        @Override
        @Transactional(readOnly = true)
        public int total() {
            return state();
        }

        @Override
        @Transactional(readOnly = true)
        public void cheat(boolean withCheckpoint) {
            add();
            if (withCheckpoint) {
                context().checkpoint();
            }
        }

        @Override
        @Transactional(readOnly = true)
        public void cheatAndFail() throws IOException {
            add();
            throw new IOException("a checked exception commits");
        }

        @Override
        @Transactional(readOnly = true)
        public CompletableFuture<Integer> cheatLater() {
            return addLater();
        }
    }

    @SupervisedEntity("card")
    static class CardChild extends Counter {}

    @SupervisedEntity(value = "coupon", transactional = false)
    static class CouponChild extends Counter {}

    @SupervisedChild("rates")
    static class Rates implements Child {
        @Override
        public Object onCall(Object message) {
            return 1;
        }
    }

    @SupervisedChild("quotes")
    static class Quotes extends EntityChild<Integer> {
        Quotes() {
            super(0);
        }

        @Override
        @Transactional
        public Object onCall(Object message) {
            return context().supervisor().call("rates:usd", message);
        }
    }

    @Durable(separateSql = true)
    @SupervisedChild("separate-quotes")
    static class SeparateQuotes extends Quotes {}
}
