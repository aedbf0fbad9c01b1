package io.github.distributedsupervisor.boot.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.boot.internal.jdbc.StoreDatabase;
import io.github.distributedsupervisor.boot.local.Depot.Order;
import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.SentMessage;
import io.github.distributedsupervisor.test.TestSupervisor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.mockito.Mockito;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.context.transaction.AfterTransaction;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** All tests use the same names, so each fails if an earlier one has left something. */
@Transactional
@DirtiesContext
@AutoConfigureTestSupervisor
@SpringBootTest(classes = Depot.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
class WithoutClusterTest {

    @Autowired
    DistributedSupervisor supervisor;

    @Autowired
    TestSupervisor test;

    @Autowired
    Depot.Stock stock;

    @MockitoBean
    Depot.Sender sender;

    private Order order;

    @BeforeEach
    void addFixture() {
        order = supervisor.entity(Order.class, "1");
        if (TransactionSynchronizationManager.isActualTransactionActive()) {
            stock.add(10);
        }
    }

    @AfterTransaction
    void nothingIsLeft() {
        assertThat(stock.amount()).isZero();
        assertThat(supervisor.children()).containsOnlyKeys("main");
        verifyNoInteractions(sender);
    }

    @Test
    void hasNeitherAMemberNorAStore(ApplicationContext context) {
        assertThat(context.getBeanNamesForType(HazelcastInstance.class)).isEmpty();
        assertThat(context.getBeanNamesForType(StoreDatabase.class)).isEmpty();
        assertThatThrownBy(supervisor.operations()::history).hasMessageContaining("needs a real node");
    }

    @Test
    void aTurnSeesTheFixtureAndARollbackLeavesIt() {
        assertThat(order.take(3)).isEqualTo(7);
        assertThatThrownBy(() -> order.take(8)).isInstanceOf(Depot.SoldOut.class);
        assertThatThrownBy(order::breakSql).isInstanceOf(DataIntegrityViolationException.class);

        assertThat(stock.amount()).isEqualTo(7);
        assertThat(order.taken()).isEqualTo(3);
        assertThat(test.publishedEvents(Depot.Taken.class)).containsExactly(new Depot.Taken("1"));
    }

    @Test
    void sqlApartFromTheTurnIsRefusedAsOnANode() {
        assertThatThrownBy(order::takeWithoutTransaction).hasMessageContaining("would commit apart");
        assertThat(order.look()).isEqualTo(10);
    }

    @Test
    void eventsWaitUntilTheyAreDelivered(ApplicationContext context) {
        order.take(1);
        IntStream.range(0, 100).forEach(i -> context.publishEvent(new Depot.Taken("1")));
        verifyNoInteractions(sender);

        test.deliver();

        verify(sender, Mockito.times(101)).send("taken 1");
    }

    @Test
    void aFailedEventFailsTheTestAndIsRetriedWhenTimePasses() {
        Mockito.doThrow(new IllegalStateException("provider is down"))
                .doNothing()
                .when(sender)
                .send("taken 1");
        order.take(1);

        assertThatThrownBy(test::deliver).hasMessageContaining("provider is down");
        test.advance(Duration.ofMinutes(1));

        assertThat(test.failedMessages()).isEmpty();
        verify(sender, Mockito.times(2)).send("taken 1");
    }

    @Test
    void delaysRemindersAndExpiryFollowTheTime() {
        supervisor.messages().after(Duration.ofDays(1)).to(Order.class, "a b").expireLater();
        assertThat(test.sentMessages())
                .containsExactly(new SentMessage("order", "a b", "expireLater", List.of(), Duration.ofDays(1)));

        test.advance(Duration.ofHours(25).minusSeconds(1));
        verifyNoInteractions(sender);
        test.advance(Duration.ofSeconds(1));
        verify(sender).send("expired a b");

        test.advance(Duration.ofDays(29));
        assertThat(supervisor.children()).containsKey(EntityName.of("order", "a b"));
        test.advance(Duration.ofDays(2));
        assertThatThrownBy(supervisor.existingEntity(Order.class, "a b")::taken)
                .isInstanceOf(ChildNotFoundException.class);
    }

    @Test
    void aMessageToATypeThatTheContextLacksIsListed() {
        supervisor.messages().to(Depot.Sender.class, "7").send("hello");
        test.deliver();

        assertThat(test.sentMessages())
                .containsExactly(new SentMessage("Sender", "7", "send", List.of("hello"), Duration.ZERO));
    }

    @Test
    void aJobRunsOnlyWhenAskedAndItsFailureFailsTheTest() {
        test.runJob("refill");
        test.advance(Duration.ofDays(2));
        test.runJob("refill");
        assertThat(stock.amount()).isEqualTo(210);

        Mockito.doThrow(new IllegalStateException("no report")).when(sender).send("report");
        assertThatThrownBy(() -> test.runJob("report")).hasMessageContaining("no report");
        assertThatThrownBy(() -> test.runJob("other")).hasMessageContaining("[refill, report]");
    }

    @Test
    void aTurnHasTheUserOfItsCallerButNotItsThread() {
        SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("user", ""));
        try {
            assertThat(order.whoAsks()).startsWith("supervisor-test-child ").contains("Principal=user");
            assertThat(SecurityContextHolder.getContext().getAuthentication().getName())
                    .isEqualTo("user");
        } finally {
            SecurityContextHolder.clearContext();
        }
    }

    @Test
    void childrenCallEachOtherAndAnswerLater() {
        assertThat(supervisor.child("main", Order.class).ask("2")).isEqualTo(9);
        assertThatThrownBy(() -> order.askBack("2")).hasMessageContaining("would wait for itself");
        assertThat(order.later()).succeedsWithin(Duration.ofSeconds(30)).isEqualTo("done");
    }

    @Test
    void aMissingAnswerTimesOut() {
        assertThatThrownBy(supervisor
                        .ref("order:1")
                        .timeout(Duration.ofMillis(50))
                        .as(Order.class)
                        .never()::join)
                .hasCauseInstanceOf(ChildCallTimeoutException.class);
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aCallFromAnotherThreadGetsAWarning(CapturedOutput output) {
        assertThat(CompletableFuture.supplyAsync(order::look).join()).isZero();
        assertThat(output.getOut()).contains("child 'order:1' does not join the transaction of the test");
    }

    @Test
    void aRollbackOfABeanInsideTheTestIsNamed() {
        assertThatThrownBy(stock::publishAndFail).isInstanceOf(Depot.SoldOut.class);
        assertThatThrownBy(test::deliver).hasMessageContaining("NOT_SUPPORTED");
    }

    @Test
    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    void withoutATransactionOfTheTestThatRollbackCounts() {
        assertThatThrownBy(stock::publishAndFail).isInstanceOf(Depot.SoldOut.class);
        test.deliver();

        assertThat(test.publishedEvents(Depot.Taken.class)).isEmpty();
        verifyNoInteractions(sender);
    }

    @Test
    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    void severalThreadsTakeTurns() {
        Stream.generate(() -> CompletableFuture.runAsync(
                        () -> IntStream.range(0, 20).forEach(i -> order.take(0)), task -> new Thread(task).start()))
                .limit(4)
                .toList()
                .forEach(CompletableFuture::join);

        assertThat(test.publishedEvents(Depot.Taken.class)).hasSize(80);
    }
}
