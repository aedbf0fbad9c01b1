package io.github.distributedsupervisor.boot.containment;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.operations.FailedMessage;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** A failed, slow or hanging event delays no other work. */
abstract class ListenerCases extends EntityCases {

    @ParameterizedTest
    @CsvSource({"plain, 2", "required, 1", "converted, 1", "unsupported, 2"})
    void eachExceptionOfAListenerIsRetriedAndRollsItsTransactionBack(
            String listener, int rowsOfEvent, CapturedOutput log) {
        Stream.of(new IOException("down"), new Plant.Declined(), new AccessDeniedException("not yet"))
                .forEach(failure -> publish(listener, insertingAndFailingOnce(failure)));

        cluster.awaitMessages();

        assertThat(operations().failed(9)).isEmpty();
        assertThat(rows()).isEqualTo(3 * rowsOfEvent);
        assertThat(log).contains("of the durable listener '" + listener + "'").doesNotContain("is not atomic");
    }

    @Test
    void oneFailureOfAnEventOrAMessageIsOneWarningWithItsStackTrace(CapturedOutput log) throws Exception {
        int before = log.length();

        publish("plain", insertingAndFailingOnce(new ArithmeticException("of the event")));
        messagesTo(id).transactional(insertingAndFailingOnce(new ArithmeticException("of the message")));
        cluster.awaitMessages();

        String logged = log.toString().substring(before);
        assertThat(logged.lines().filter(line -> line.contains(" WARN ") && line.contains("ChildHost")))
                .hasSize(2)
                .allMatch(line -> line.contains("is going to be retried"));
        assertThat(logged.lines())
                .contains(
                        "java.lang.ArithmeticException: of the event", "java.lang.ArithmeticException: of the message");
    }

    @Test
    void aListenerThatSupportsNoTransactionCallsAndPublishes() {
        publish("unsupported", step(() -> {
            insert();
            machine.plain("");
            publish("plain", step(this::insert));
        }));

        cluster.awaitMessages();

        assertThat(List.of(machine.count(), rows())).containsExactly(1, 2);
    }

    @ParameterizedTest
    @CsvSource({"hasty, 0", "tuned, 2"})
    void aTimeoutInterruptsTheMethodAndUsesAnAttempt(String listener, int rowsLeft) {
        AtomicInteger attempts = new AtomicInteger();
        publish(listener, step(() -> {
            boolean first = attempts.incrementAndGet() == 1;
            swallowInterruption(false);
            insert();
            if (first) {
                throw new RetryLaterException("interrupted");
            }
        }));

        assertThat(awaitFailed(FailedMessage.Status.DEAD_LETTER, 1).get(0).cause())
                .contains("timeout of 300 ms");
        assertThat(List.of(attempts.get(), rows())).containsExactly(2, rowsLeft);
    }

    @ParameterizedTest
    @CsvSource({"plain Spring, 5", "entities, 5", "plain Spring, 7", "entities, 7"})
    void longCallsLeaveTheIdleConnectionsToOtherWork(String runner, int count) throws Exception {
        CompletableFuture<Boolean> provider = new CompletableFuture<>();
        TransactionTemplate transaction = bean(TransactionTemplate.class);
        List<CompletableFuture<Boolean>> calls = IntStream.range(0, count)
                .mapToObj(i -> request(
                        runner.equals("entities")
                                ? () -> machine(id + i).transactional(step(provider::join))
                                : () -> transaction.execute(status -> provider.join())))
                .toList();
        try {
            await().until(() -> provider.getNumberOfDependents() == count);

            awaitOtherWork();

            assertThat(calls).noneMatch(CompletableFuture::isDone);
        } finally {
            provider.complete(true);
        }
        calls.forEach(CompletableFuture::join);
        cluster.awaitMessages();
    }

    @Test
    void callsThatTakeAllPlacesLeaveConnectionsToRequestsAndToTheirInnerTransactions() {
        TransactionTemplate inner = new TransactionTemplate(bean(PlatformTransactionManager.class));
        inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        CompletableFuture<Boolean> provider = new CompletableFuture<>();
        String audited = step(() -> {
            provider.join();
            inner.executeWithoutResult(audit -> insert());
        });
        List<CompletableFuture<Boolean>> calls = IntStream.range(0, 12)
                .mapToObj(i -> request(() -> machine(id + i).transactional(audited)))
                .toList();
        try {
            await().until(() -> provider.getNumberOfDependents() == 8);

            inner.executeWithoutResult(first -> inner.executeWithoutResult(second -> insert()));

            assertThat(provider.getNumberOfDependents()).isEqualTo(8);
        } finally {
            provider.complete(true);
        }
        calls.forEach(CompletableFuture::join);
        assertThat(rows()).isEqualTo(13);
    }

    @Test
    void listenersWithBacklogsLeaveConnectionsToRequests() {
        TransactionTemplate transaction = bean(TransactionTemplate.class);
        AtomicInteger running = new AtomicInteger();
        List<Integer> seen = new CopyOnWriteArrayList<>();
        String service = step(() -> {
            seen.add(running.incrementAndGet());
            transaction.executeWithoutResult(status -> LockSupport.parkNanos(100_000_000));
            running.decrementAndGet();
        });

        transaction.executeWithoutResult(
                status -> IntStream.range(0, 10).forEach(i -> publish(new Crowd.ToAll(service))));

        cluster.awaitMessages();
        assertThat(seen).hasSize(10 * Crowd.LISTENERS);
        assertThat(seen.stream().sorted().toList().get(seen.size() / 2))
                .as("the median of the attempts that want a connection")
                .isLessThan(bean(HikariDataSource.class).getMaximumPoolSize());
    }

    @Test
    void attemptsThatReturnFromTheirProviderTogetherLeaveConnectionsEvenToAnInnerTransaction() {
        TransactionTemplate transaction = new TransactionTemplate(bean(PlatformTransactionManager.class));
        transaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        CountDownLatch provider = new CountDownLatch(3 * Crowd.LISTENERS + 3);
        AtomicInteger open = new AtomicInteger();
        List<Integer> seen = new CopyOnWriteArrayList<>();
        Runnable service = () -> {
            seen.add(open.incrementAndGet());
            LockSupport.parkNanos(100_000_000);
            transaction.executeWithoutResult(audit -> insert());
            open.decrementAndGet();
        };
        String providerThenService = step(() -> {
            provider.countDown();
            provider.await();
            transaction.executeWithoutResult(outer -> service.run());
        });

        IntStream.range(0, 3).forEach(i -> publish(new Crowd.ToAll(providerThenService)));
        await().until(() -> provider.getCount() == 3);
        IntStream.range(0, 3)
                .forEach(i -> publish("required", step(() -> {
                    provider.countDown();
                    provider.await();
                    service.run();
                })));

        cluster.awaitMessages();
        assertThat(seen).allMatch(transactions -> transactions <= 6);
        assertThat(rows()).isEqualTo(3 * Crowd.LISTENERS + 3);
    }

    @Test
    void listenersThatHangInTheirTransactionsLeaveConnectionsToMessagesRemindersAndRequests() throws Exception {
        CompletableFuture<Boolean> provider = new CompletableFuture<>();
        String hangs = step(provider::join);
        try {
            IntStream.range(0, 4).forEach(i -> publish("required", hangs));
            await().until(() -> provider.getNumberOfDependents() == 4);
            IntStream.range(0, 4).forEach(i -> publish("converted", hangs));
            await().until(() -> provider.getNumberOfDependents() == 5);
            IntStream.range(0, 4).forEach(i -> publish("third", hangs));
            await().until(() -> provider.getNumberOfDependents() == 6);

            messagesTo(id + 0).transactional(step(this::insert));
            machine(id + 1).remind(step(this::insert));
            machine.transactional(step(this::insert));

            await().until(() -> rows() == 3);
        } finally {
            provider.complete(true);
        }
        cluster.awaitMessages();
    }

    @ParameterizedTest
    @CsvSource({"plain-job", "transactional-job"})
    void aJobThatRunsOutOfMemoryFailsOnlyThatRun(String job) {
        AtomicInteger runs = new AtomicInteger();
        Plant.STEPS.put(job, () -> {
            insert();
            if (runs.incrementAndGet() <= 2) {
                throw new OutOfMemoryError("too large");
            }
        });

        for (String failure : List.of("too large", "too large", "")) {
            assertThat(Objects.toString(awaitRun(job, runNow(job)).failure(), ""))
                    .contains(failure)
                    .matches(text -> text.isEmpty() == failure.isEmpty());
        }

        assertThat(runs).hasValue(3);
        assertThat(rows()).isOne();
    }

    @Test
    void aRestartInterruptsAHangingEventAndLetsTheOthersFlowWithinTheConcurrency() {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        AtomicInteger attempts = new AtomicInteger();
        AtomicInteger running = new AtomicInteger();
        List<Integer> seen = new CopyOnWriteArrayList<>();
        String other = step(() -> {
            seen.add(running.incrementAndGet());
            LockSupport.parkNanos(20_000_000);
            running.decrementAndGet();
        });
        try {
            publish("wide", step(() -> {
                if (attempts.incrementAndGet() == 1) {
                    swallowInterruption(false);
                    answer.join(); // like a socket read, which ignores the interruption
                }
            }));
            await().until(() -> attempts.get() == 1);

            assertThat(cluster.supervisor(0).operations().restart("wide:events"))
                    .isTrue();
            await().until(() -> answer.getNumberOfDependents() == 1);
            bean(TransactionTemplate.class)
                    .executeWithoutResult(status -> IntStream.range(0, 20).forEach(i -> publish("wide", other)));
            await().until(() -> seen.size() == 20);

            assertThat(seen).as("beside the hanging event").allMatch(others -> others < 9);
            assertThat(attempts).hasValue(1);
        } finally {
            answer.complete(true);
        }
        await().until(() -> attempts.get() == 2);
        cluster.awaitMessages();
    }

    @Test
    void theBoundOfTheNodeLowersNoChosenConcurrency() {
        TransactionTemplate transaction = bean(TransactionTemplate.class);
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        String holdsConnection = step(() -> transaction.execute(status -> answer.join()));
        try {
            IntStream.range(0, 9).forEach(i -> publish("wide", holdsConnection));

            await().until(() -> answer.getNumberOfDependents() == 9);
        } finally {
            answer.complete(true);
        }
        cluster.awaitMessages();
    }
}
