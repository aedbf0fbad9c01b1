package io.github.distributedsupervisor.boot.callers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.callers.Points.Card;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A transaction that may write cannot change an entity, because its rollback would not take that back. */
@DirtiesContext
@SpringBootTest(
        classes = Points.class,
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {
            "spring.datasource.url=jdbc:h2:mem:caller-transaction",
            "distributed-supervisor.cluster.port=24400"
        })
class CallerTransactionTest {

    @Autowired
    DistributedSupervisor supervisor;

    @Autowired
    DataSource dataSource;

    @Autowired
    PlatformTransactionManager manager;

    private Card card(String type, String id) {
        return supervisor.entity(type, id, Card.class);
    }

    private void write(Runnable work) {
        TransactionTemplate template = new TransactionTemplate(manager);
        template.setName("Orders.place");
        template.executeWithoutResult(status -> work.run());
    }

    @ParameterizedTest
    @ValueSource(strings = {"card", "coupon"})
    void eachWayToSendIsRefusedBeforeTheEntityExists(String type) {
        Card card = card(type, "refused");
        String name = type + ":refused";
        List<Runnable> ways = List.of(
                card::add,
                () -> card.addOnce("key"),
                card::addSoon,
                () -> card.addLater().join(),
                () -> card.addAsMono().block(),
                () -> card.addAndWatch().blockFirst(),
                () -> supervisor.ref(name).call("add"),
                () -> supervisor.ref(name).existing().cast("add"),
                () -> supervisor.ref(name).send("add"));

        for (Runnable way : ways) {
            assertThatThrownBy(() -> write(way))
                    .hasStackTraceContaining("nothing was sent to the entity '" + name + "'")
                    .hasStackTraceContaining("the transaction Orders.place")
                    .hasStackTraceContaining("before or after the transaction");
        }
        assertThat(supervisor.whereis(name)).isEmpty();
    }

    @Test
    void theMessageThatTheRefusalAdvisesFollowsTheTransaction() {
        assertThatIllegalStateException()
                .isThrownBy(() -> write(card("card", "sent")::add))
                .withMessageContaining("supervisor.messages()");
        Card later = supervisor.messages().to("card", "sent", Card.class);

        new TransactionTemplate(manager).executeWithoutResult(status -> {
            later.addSoon();
            status.setRollbackOnly();
        });
        write(later::addSoon);

        await().until(card("card", "sent")::total, total -> total == 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"card", "coupon"})
    void aReadOnlyMethodMayBeCalledAndCannotChangeTheState(String type) {
        Card card = card(type, "read");
        card.add();

        write(() -> assertThat(card.total()).isOne());
        assertThatThrownBy(() -> write(() -> card.cheat(false))).hasMessageContaining("readOnly");
        assertThatThrownBy(() -> write(() -> card.cheat(true))).hasMessageContaining("readOnly");
        assertThatThrownBy(() -> write(() -> card.cheatLater().join())).hasMessageContaining("readOnly");
        write(() -> assertThatThrownBy(card::cheatAndFail));

        assertThat(card.total()).isOne();
    }

    @Test
    void aReadingOrSuspendedTransactionMayCallAndAWorkerMayBeCalled() {
        Card card = card("card", "allowed");
        TransactionTemplate reading = new TransactionTemplate(manager);
        reading.setReadOnly(true);
        TransactionTemplate suspending = new TransactionTemplate(manager);
        suspending.setPropagationBehavior(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
        supervisor.startChild(ChildSpec.of("rates").name("rates:eur"));

        reading.executeWithoutResult(status -> card.add());
        write(() -> suspending.executeWithoutResult(status -> card.add()));
        write(() -> supervisor.call("rates:eur", "rate"));

        assertThat(card.total()).isEqualTo(2);
    }

    @Test
    void aWorkerThatCallsFromItsTransactionIsAdvisedAnAttributeThatWorks() {
        List.of("rates", "quotes", "separate-quotes")
                .forEach(type -> supervisor.startChild(ChildSpec.of(type).name(type + ":usd")));

        assertThatThrownBy(() -> supervisor.call("quotes:usd", "rate"))
                .hasMessageContaining("@Durable(separateSql = true)");
        Object rate = supervisor.call("separate-quotes:usd", "rate");
        assertThat(rate).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyTheCallbacksAfterTheEndMayCall(boolean managerIsABean) {
        Card card = card("card", "callbacks-" + managerIsABean);
        TransactionTemplate template =
                new TransactionTemplate(managerIsABean ? manager : new JdbcTransactionManager(dataSource));

        template.executeWithoutResult(status ->
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCommit(boolean readOnly) {
                        assertThatIllegalStateException().isThrownBy(card::add);
                    }

                    @Override
                    public void afterCommit() {
                        card.add();
                        template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
                        template.executeWithoutResult(
                                next -> assertThatIllegalStateException().isThrownBy(card::add));
                    }

                    @Override
                    public void afterCompletion(int outcome) {
                        card.add();
                    }
                }));

        assertThat(card.total()).isEqualTo(2);
    }
}
