package io.github.distributedsupervisor.boot.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.boot.ChildCrashedEvent;
import io.github.distributedsupervisor.boot.ChildRestartedEvent;
import io.github.distributedsupervisor.boot.ChildStoppedEvent;
import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.programs.Accounts.Account;
import io.github.distributedsupervisor.boot.programs.Attempt.ListedException;
import io.github.distributedsupervisor.boot.programs.Step.Ending;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.operations.HistoryEvent;
import io.github.distributedsupervisor.test.SupervisorCluster;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * What operators see of three rollbacks and then one real crash. The reports of that crash and of the termination come last, so
 * nothing is still on its way when they have arrived.
 */
@ExtendWith(OutputCaptureExtension.class)
class RollbackIsNoCrashTest {

    private static final String CHILD = "account:watched";

    private final List<Object> events = new CopyOnWriteArrayList<>();

    @Test
    void rollbacksDoNotCount(CapturedOutput log) {
        try (SupervisorCluster cluster = Stage.start(1, Clusters.h2())) {
            DistributedSupervisor supervisor = cluster.supervisor();
            ConfigurableApplicationContext application =
                    (ConfigurableApplicationContext) cluster.node(0).applicationContext();
            application.addApplicationListener(ApplicationListener.forPayload(events::add));
            MeterRegistry meters = application.getBean(MeterRegistry.class);
            Account account = supervisor.child(CHILD, Account.class);

            Stream.of(Ending.LISTED_EXCEPTION, Ending.RETRY_LATER, Ending.CONFLICT)
                    .forEach(ending -> fail(account, ending));
            List<String> warnings = log.getAll()
                    .lines()
                    .filter(line -> line.matches(".* (WARN|ERROR) .*") && line.contains(CHILD))
                    .toList();
            fail(account, Ending.CRASH);
            ChildInfo info = supervisor.localChildren().get(CHILD);
            supervisor.terminateChild(CHILD);
            await().until(() ->
                    eventsOf(ChildStoppedEvent.class).anyMatch(each -> each.reason() == StopReason.TERMINATED));
            await().until(() -> inHistory(supervisor, HistoryEvent.Kind.TERMINATED) == 1);
            supervisor.entity("wallet", "last", Account.class).book(1); // no meter counts a termination
            await().until(() -> count(meters, "starts", "child.type", "wallet") == 1);

            SoftAssertions all = new SoftAssertions();
            all.assertThat(info.restarts()).as("ChildInfo.restarts").isOne();
            all.assertThat(count(meters, "failures")).as("meter of failures").isOne();
            all.assertThat(count(meters, "starts", "reason", "restart"))
                    .as("meter of restarts")
                    .isOne();
            all.assertThat(eventsOf(ChildCrashedEvent.class).count())
                    .as("ChildCrashedEvent")
                    .isOne();
            all.assertThat(eventsOf(ChildRestartedEvent.class).count())
                    .as("ChildRestartedEvent")
                    .isOne();
            all.assertThat(eventsOf(ChildStoppedEvent.class)
                            .filter(each -> each.reason() == StopReason.CRASHED)
                            .count())
                    .as("ChildStoppedEvent of a crash")
                    .isOne();
            all.assertThat(inHistory(supervisor, HistoryEvent.Kind.CRASHED))
                    .as("crashes in the history")
                    .isOne();
            all.assertThat(inHistory(supervisor, HistoryEvent.Kind.RESTARTED))
                    .as("restarts in the history")
                    .isOne();
            all.assertThat(warnings).as("warnings").isEmpty();
            all.assertAll();
        }
    }

    private static void fail(Account account, Ending ending) {
        assertThatThrownBy(() -> account.bookAndThrow(ending))
                .isInstanceOfAny(ListedException.class, RetryLaterException.class, ChildInvocationException.class);
        assertThat(account.balance()).isZero();
    }

    private <T> Stream<T> eventsOf(Class<T> type) {
        return events.stream().filter(type::isInstance).map(type::cast);
    }

    private static long inHistory(DistributedSupervisor supervisor, HistoryEvent.Kind kind) {
        return supervisor.operations().history(CHILD).stream()
                .filter(each -> each.kind() == kind)
                .count();
    }

    private static long count(MeterRegistry meters, String name, String... tags) {
        return meters.find("distributed.supervisor.child." + name).tags(tags).counters().stream()
                .mapToLong(each -> (long) each.count())
                .sum();
    }
}
