package io.github.distributedsupervisor.compatibility.plainspring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.distributedsupervisor.operations.FailedMessage;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Advice that stands outside the transaction of a child. */
abstract class AdviceCases {

    private final Office office;
    private final Script script = new Script();
    private final Desk child;

    AdviceCases(Office office) {
        this.office = office;
        this.child = office.child(script);
    }

    @Test
    void choosesTheTenantOfTheSession() throws Exception {
        script.advice = call -> Tenant.with("acme", call::proceed);
        script.method = () -> office.entities.merge(new Item(script.id, script.id));

        child.runWithJpa(script.id);

        assertThat(office.database.column("select tenant from item where id = ?", script.id))
                .containsExactly("acme");
    }

    @Test
    void translatesTheFailureOfTheCommit() {
        office.addItem(script.id);
        script.method = () -> office.entities.merge(new Item(script.id + "twin", script.id));
        script.advice = call -> {
            try {
                return call.proceed();
            } catch (DataIntegrityViolationException e) {
                throw new Desk.Refused(null);
            }
        };

        assertThatThrownBy(() -> child.runWithJpa(script.id)).isInstanceOf(Desk.Refused.class);
        assertThatThrownBy(() -> child.runWithJpa(script.id)).isInstanceOf(Desk.Refused.class);

        assertThat(script.runs).hasSize(1);
        office.assertCommitted(script, 0);
    }

    @Test
    void givesACallerAFallbackButHidesNoFailureOfAMessage() throws Exception {
        script.method = () -> {
            throw new IllegalStateException("after " + office.note(script, "lost") + " row");
        };
        script.advice = call -> catchThrowable(call::proceed).getMessage();

        assertThat(child.runWithJdbc(script.id)).isEqualTo("after 1 row");
        office.messagesTo(script).runMessage(script.id);

        assertThat(office.awaitMessage(script, FailedMessage.Status.DEAD_LETTER).cause())
                .contains("after 1 row");
        office.assertCommitted(script, 0);
    }

    @Test
    void replacesTheResultAlsoInTheReceiptOfAChildThatHasEnded() throws Exception {
        Script last = new Script();
        script.advice = call -> "masked " + call.proceed();
        last.advice = script.advice;

        assertThat(child.runWithJdbc(script.id)).isEqualTo("masked done");
        assertThat(child.runAndEnd(last.id)).isEqualTo("masked done");
        Office.await()
                .until(() -> office.supervisor.whereis("desk:" + script.id).isEmpty());

        assertThat(child.runWithJdbc(script.id)).isEqualTo("masked done");
        assertThat(child.runAndEnd(last.id)).isEqualTo("masked done");
        assertThat(List.of(script.runs.size(), last.runs.size())).containsOnly(1);
    }

    @Test
    void aResultThatAdviceIsKnownToReplaceIsNotInTheCommit() throws Exception {
        Script first = new Script();
        first.advice = call -> "masked " + call.proceed();
        child.runWithJdbc(first.id);
        script.method = () -> "top secret";
        script.advice = call -> {
            call.proceed();
            StringBuilder saved = new StringBuilder();
            for (String table : new String[] {"supervised_child", "supervised_receipt"}) {
                office.database
                        .sql
                        .queryForList(
                                "select content from " + table + " where child_name = ?",
                                byte[].class,
                                "desk:" + script.id)
                        .forEach(row -> saved.append(new String(row, StandardCharsets.ISO_8859_1)));
            }
            assertThat(saved.toString()).contains("masked done").doesNotContain("top secret");
            return "masked";
        };

        assertThat(child.runWithJdbc(script.id)).isEqualTo("masked");
    }

    @Test
    void answersWithoutTheMethod() throws Exception {
        script.advice = call -> "cached";

        assertThat(child.runWithJpa(script.id)).isEqualTo("cached");
        office.messagesTo(script).runMessage(script.id);

        office.awaitMessagesTo("desk:" + script.id);
        assertThat(script.runs).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a second time", "has begun a transaction before", "another thread"})
    void isRefusedWhereTheTurnCouldNotBeAtomic(String cause) {
        script.method = () -> {
            office.note(script, "lost");
            throw new Desk.Refused(null);
        };
        script.advice = call -> {
            Supplier<Throwable> attempt = () -> catchThrowable(call::proceed);
            throw switch (cause) {
                case "a second time" -> List.of(attempt.get(), attempt.get()).get(1);
                case "another thread" -> CompletableFuture.supplyAsync(attempt).join();
                default ->
                    new TransactionTemplate(office.context.getBean(JdbcTransactionManager.class))
                            .execute(status -> attempt.get());
            };
        };

        assertThatThrownBy(() -> child.runWithJdbc(script.id)).hasMessageContaining(cause);

        office.assertCommitted(script, 0);
    }
}
