package io.github.distributedsupervisor.boot.habits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.exception.RetryLaterException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;

/** Code that is usual in Spring beans gives the same result in jobs, workers and entities, or a message with the cause. */
@SpringBootTest(
        classes = HabitsTest.Application.class,
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {"distributed-supervisor.child-threads=1"})
@ExtendWith(OutputCaptureExtension.class)
@DirtiesContext
class HabitsTest {

    private static final List<String> SEEN = new CopyOnWriteArrayList<>();
    private static volatile boolean logsInWhenCreated;

    @EnableAutoConfiguration
    @EnableScheduling
    @Import({Jobs.class, Readings.class})
    static class Application {}

    static class Jobs {

        @Autowired
        DistributedSupervisor supervisor;

        @Scheduled(fixedDelayString = "1d")
        @OncePerCluster("sets-flag")
        void setsFlag() {
            SEEN.add("sets-flag");
            Thread.currentThread().interrupt();
            throw new IllegalStateException(new IOException("timed out"));
        }

        @Scheduled(fixedDelayString = "1d")
        @OncePerCluster("calls")
        void calls() {
            SEEN.add("calls");
            supervisor.entity(Till.class, "closed").pay();
        }

        @Scheduled(fixedDelayString = "1d")
        @OncePerCluster("asks")
        void asksForRetry() {
            SEEN.add("asks");
            try {
                supervisor.entity(Till.class, "closed").pay();
            } catch (RetryLaterException e) {
                throw new RetryLaterException("the till is closed", e);
            }
        }
    }

    record Saved(String reading) {}

    record Sold() {}

    static class Readings {

        @Autowired
        ApplicationEventPublisher events;

        @Autowired
        DistributedSupervisor supervisor;

        @Transactional
        void save(String reading) {
            events.publishEvent(new Saved(reading));
        }

        @DurableEventListener("saved")
        void on(Saved event) {
            SEEN.add(event.reading());
        }

        @TransactionalEventListener
        void afterCommit(Sold event) {
            supervisor.messages().to(Till.class, "total").count();
        }

        @DurableEventListener("sold")
        void later(Sold event) {
            supervisor.entity(Till.class, "total").count();
        }
    }

    interface Device {

        void read();

        void announce();
    }

    @SupervisedChild(value = "device", onDemand = true)
    static class DeviceChild implements Device, Child {

        @Autowired
        Readings readings;

        @Autowired
        ApplicationEventPublisher events;

        @Override
        public void read() {
            readings.save("read by " + getClass().getSimpleName());
        }

        @Override
        public void announce() {
            events.publishEvent(new Saved("announced"));
        }
    }

    @SupervisedChild(value = "meter", onDemand = true)
    static class MeterChild extends DeviceChild implements Stateful<String> {

        @Override
        public String captureState() {
            return "";
        }

        @Override
        public void restoreState(String state) {}
    }

    @SupervisedChild("refusing")
    static class RefusingChild implements Child, DisposableBean {

        @Override
        public void onStart(ChildContext context) {
            throw new IllegalStateException("the login has failed");
        }

        @Override
        public void destroy() {
            SEEN.add("unsubscribed");
        }
    }

    static class Declined extends Exception {
        private static final long serialVersionUID = 1;
    }

    interface Till {

        void pay();

        void sell();

        void count();

        int total();

        boolean hasUser();

        void check(List<String> errors);

        int sizeOf(Map<String, List<String>> lines);

        int charge(@RequestKey String key) throws IOException, TimeoutException, Declined;

        int chargeAsAdvised(@RequestKey String key);
    }

    @SupervisedEntity("till")
    static class TillChild extends EntityChild<Integer> implements Till, InitializingBean {

        private final ApplicationEventPublisher events;

        TillChild(ApplicationEventPublisher events) {
            super(0);
            this.events = events;
        }

        @Override
        public void afterPropertiesSet() {
            if (logsInWhenCreated) {
                SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("system", ""));
                SEEN.add("user of creation");
            }
        }

        @Override
        public void onStart(ChildContext context) {
            switch (id()) {
                case "start" -> logIn();
                case "timer" -> context.schedule(Duration.ZERO, this::logIn);
                case "reminder" -> context.remind("close", Duration.ZERO);
                default -> {}
            }
        }

        @Override
        public void onSchedule(Due due) {
            logIn();
        }

        private void logIn() {
            SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("system", ""));
            SEEN.add("user of " + id());
        }

        @Override
        public boolean hasUser() {
            return SecurityContextHolder.getContext().getAuthentication() != null;
        }

        @Override
        public void check(List<String> errors) {
            errors.add("out of stock");
        }

        @Override
        public int sizeOf(Map<String, List<String>> lines) {
            return lines.size();
        }

        @Override
        public int charge(String key) throws IOException, TimeoutException, Declined {
            count();
            if (SEEN.contains("charged " + key)) {
                return state();
            }
            SEEN.add("charged " + key);
            switch (key) {
                case "slow" -> throw new TimeoutException("the bank is slow");
                case "declined" -> throw new Declined();
                default -> throw new IOException("the bank is down");
            }
        }

        @Override
        public int chargeAsAdvised(String key) {
            try {
                return charge(key);
            } catch (IOException | TimeoutException | Declined e) {
                throw new RetryLaterException("the bank has failed", e);
            }
        }

        @Override
        public void pay() {
            throw new RetryLaterException("payments are down");
        }

        @Override
        @Transactional
        public void sell() {
            events.publishEvent(new Sold());
        }

        @Override
        public void count() {
            setState(state() + 1);
        }

        @Override
        public int total() {
            return state();
        }
    }

    @Autowired
    DistributedSupervisor supervisor;

    @ParameterizedTest
    @ValueSource(strings = {"creation", "start", "timer", "reminder"})
    void aUserThatBackgroundWorkSetsReachesNoOtherWork(String work) {
        logsInWhenCreated = work.equals("creation");
        supervisor.entity(Till.class, work).total();
        logsInWhenCreated = false;
        await().until(() -> SEEN.contains("user of " + work));

        for (int i = 0; i < 20; i++) {
            assertThat(supervisor.entity(Till.class, "other").hasUser()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sets-flag", "calls"})
    void aFailedJobThatHasNotAskedForARetryRunsOnce(String job) {
        await().until(() -> supervisor.operations().child(job).stream()
                .flatMap(child -> child.schedules().stream())
                .anyMatch(schedule -> schedule.last() != null));

        assertThat(SEEN).containsOnlyOnce(job);
    }

    @Test
    void aJobThatThrowsItsOwnRetryLaterExceptionIsRetried() {
        await().until(() -> Collections.frequency(SEEN, "asks") > 2);
    }

    @Test
    void workersCanUseAServiceThatPublishesEvents() {
        supervisor.entity("device", "1", Device.class).read();
        supervisor.entity("device", "1", Device.class).announce();
        supervisor.entity("meter", "1", Device.class).read();

        await().untilAsserted(() ->
                assertThat(SEEN).containsOnlyOnce("read by DeviceChild", "announced", "read by MeterChild"));
        assertThatThrownBy(supervisor.entity("meter", "1", Device.class)::announce)
                .hasMessageContainingAll("durable listener 'saved'", "@Transactional");
    }

    @Test
    void bothAdvisedWaysReachAnotherEntityAfterACommit() {
        supervisor.entity(Till.class, "seller").sell();

        await().until(supervisor.entity(Till.class, "total")::total, total -> total == 2);
    }

    @Test
    void destructionCallbacksRunAfterAFailedStart() {
        assertThatThrownBy(() -> supervisor.startChild(ChildSpec.of(RefusingChild.class)))
                .hasMessageContaining("the login has failed");

        await().until(() -> SEEN.contains("unsubscribed"));
    }

    @Test
    void aChangeOfAnArgumentIsReported(CapturedOutput log) {
        Till till = supervisor.entity(Till.class, "checked");

        till.sizeOf(new HashMap<>(Map.of("tea", new ArrayList<>(List.of("green")), "milk", List.of())));
        assertThat(log).doesNotContain("has changed an argument");

        till.check(new ArrayList<>());
        assertThat(log).contains("child 'till:checked' has changed an argument of check(");
    }

    @Test
    void anOutageThatUsesUpARequestKeyIsReportedWithAWayThatWorks(CapturedOutput log) {
        Till till = supervisor.entity(Till.class, "charged");
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> till.charge("down")).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> till.charge("slow")).isInstanceOf(TimeoutException.class);
            assertThatThrownBy(() -> till.charge("declined")).isInstanceOf(Declined.class);
        }
        assertThat(log.getAll())
                .containsOnlyOnce("keeps a java.io.IOException as the result of a request key")
                .containsOnlyOnce("keeps a java.util.concurrent.TimeoutException")
                .doesNotContain("keeps a " + Declined.class.getName());

        assertThatThrownBy(() -> till.chargeAsAdvised("advised")).isInstanceOf(RetryLaterException.class);
        assertThat(till.chargeAsAdvised("advised")).isOne();
        assertThat(till.chargeAsAdvised("advised")).isOne();
    }
}
