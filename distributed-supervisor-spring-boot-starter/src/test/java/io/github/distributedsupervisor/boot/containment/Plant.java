package io.github.distributedsupervisor.boot.containment;

import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.IntUnaryOperator;
import java.util.function.LongUnaryOperator;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.Assert;
import org.springframework.util.unit.DataSize;

/** An application whose methods do what the running test has put into {@link #STEPS}. */
@EnableAutoConfiguration
@EnableScheduling
@EnableTransactionManagement(order = 0, proxyTargetClass = true)
@Import({Plant.Listeners.class, Plant.Jobs.class, Crowd.class})
class Plant {

    static final Map<String, Step> STEPS = new ConcurrentHashMap<>();

    interface Step {
        void run() throws Exception;
    }

    static void run(String step) throws Exception {
        STEPS.getOrDefault(step, () -> {}).run();
    }

    static class SoldOut extends RuntimeException {}

    static class Listed extends RuntimeException {}

    static class Tolerated extends RuntimeException {}

    static class Recovered extends RuntimeException {}

    static class Declined extends Exception {}

    /** A fallback inside the transaction of each reminder. */
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static Advisor fallback() {
        NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor((MethodInterceptor) call -> {
            try {
                return call.proceed();
            } catch (Recovered e) {
                return null;
            }
        });
        advisor.setMappedName("onSchedule");
        return advisor;
    }

    /** Each method that takes a step first adds one to the count. */
    interface Machine {
        void plain(String step) throws Exception;

        void transactional(String step) throws Exception;

        void keyed(@RequestKey String key, String step) throws Exception;

        void keyedWithoutTransaction(@RequestKey String key, String step) throws Exception;

        void withinASecond(String step) throws Exception;

        void readOnly(String step) throws Exception;

        /** Changes nothing. */
        void check(String step) throws Exception;

        void remind(String step);

        Object unsendable(@RequestKey String step) throws Exception;

        int count();

        long incarnation();
    }

    @SupervisedEntity(value = "machine", answers = Listed.class)
    static class MachineEntity extends EntityChild<Integer> implements Machine {

        MachineEntity() {
            super(0);
        }

        @Override
        public void plain(String step) throws Exception {
            setState(state() + 1);
            run(step);
        }

        @Override
        @Transactional(noRollbackFor = Tolerated.class)
        public void transactional(String step) throws Exception {
            plain(step);
        }

        @Override
        @Transactional
        public void keyed(String key, String step) throws Exception {
            plain(step);
        }

        @Override
        public void keyedWithoutTransaction(String key, String step) throws Exception {
            plain(step);
        }

        @Override
        @Transactional(timeout = 1)
        public void withinASecond(String step) throws Exception {
            plain(step);
        }

        @Override
        @Transactional(readOnly = true)
        public void readOnly(String step) throws Exception {
            plain(step);
        }

        @Override
        public void check(String step) throws Exception {
            run(step);
        }

        @Override
        public void remind(String step) {
            context().remind(step, context().now());
        }

        @Override
        @Transactional
        public void onSchedule(Due due) throws Exception {
            plain(due.name());
        }

        @Override
        @Transactional
        public Object unsendable(String step) throws Exception {
            plain(step);
            return List.of(DataSize.ofBytes(1));
        }

        @Override
        @Transactional(readOnly = true)
        public int count() {
            return state();
        }

        @Override
        public long incarnation() {
            return context().incarnation();
        }
    }

    /** Spring commits its SQL apart from its state. Each instance sets a reminder that runs the step in its id. */
    @SupervisedEntity(value = "poller", transactional = false)
    static class Poller extends EntityChild<Integer> implements IntSupplier {

        Poller() {
            super(0);
        }

        @Override
        public void onStart(ChildContext context) {
            context.remind("poll", context.now());
        }

        @Override
        @Transactional
        public void onSchedule(Due due) throws Exception {
            setState(state() + 1);
            run(id());
        }

        @Override
        public int getAsInt() {
            return state();
        }
    }

    /** Changes a cached value before it checks the value. */
    @SupervisedEntity("credit")
    static class Credit extends EntityChild<String> implements IntUnaryOperator {

        private transient int cached;

        Credit() {
            super("");
        }

        @Override
        @Transactional
        public int applyAsInt(int amount) {
            cached += amount;
            Assert.isTrue(cached < 100, "above the limit");
            return cached;
        }
    }

    /** The same with a cached value inside the state. */
    @SupervisedEntity("limit")
    static class Limit extends EntityChild<List<Limit.Line>> implements LongUnaryOperator {

        static class Line {
            transient long cached;
        }

        Limit() {
            super(List.of(new Line()));
        }

        @Override
        @Transactional
        public long applyAsLong(long amount) {
            Line line = state().get(0);
            line.cached += amount;
            Assert.isTrue(line.cached < 100, "above the limit");
            return line.cached;
        }
    }

    record Task(String listener, String step) {}

    static class Listeners {

        @DurableEventListener(value = "plain", condition = "#a0.listener == 'plain'")
        void plain(Task task) throws Exception {
            run(task.step());
        }

        @Transactional
        @DurableEventListener(value = "required", condition = "#a0.listener == 'required'")
        void required(Task task) throws Exception {
            run(task.step());
        }

        @Transactional
        @DurableEventListener(value = "third", condition = "#a0.listener == 'third'")
        void third(Task task) throws Exception {
            run(task.step());
        }

        @DurableEventListener(value = "wide", concurrency = 9, condition = "#a0.listener == 'wide'")
        void wide(Task task) throws Exception {
            run(task.step());
        }

        @Transactional
        @DurableEventListener(value = "hasty", timeout = "300ms", condition = "#a0.listener == 'hasty'")
        void hasty(Task task) throws Exception {
            run(task.step());
        }

        @DurableEventListener(value = "tuned", timeout = "1h", condition = "#a0.listener == 'tuned'")
        void tuned(Task task) throws Exception {
            run(task.step());
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        @DurableEventListener(value = "converted", condition = "#a0.listener == 'converted'")
        void converted(Task task) throws Exception {
            run(task.step());
        }

        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        @DurableEventListener(value = "unsupported", condition = "#a0.listener == 'unsupported'")
        void unsupported(Task task) throws Exception {
            run(task.step());
        }
    }

    /** They run only on demand. */
    static class Jobs {

        @Scheduled(initialDelay = 2, fixedDelay = 2, timeUnit = TimeUnit.DAYS)
        @OncePerCluster(value = "plain-job", transactional = false)
        @Transactional
        int plain() throws Exception {
            run("plain-job");
            return 1;
        }

        @Scheduled(initialDelay = 2, fixedDelay = 2, timeUnit = TimeUnit.DAYS)
        @OncePerCluster("transactional-job")
        @Transactional
        void transactional() throws Exception {
            run("transactional-job");
        }

        @Scheduled(initialDelay = 2, fixedDelay = 2, timeUnit = TimeUnit.DAYS)
        @OncePerCluster("second-job")
        @Transactional
        void second() throws Exception {
            run("second-job");
        }
    }
}
