package io.github.distributedsupervisor.boot.existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

@DirtiesContext
@ExtendWith(OutputCaptureExtension.class)
@SpringBootTest(
        classes = Shop.class,
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {
            "spring.datasource.url=jdbc:h2:mem:caller-transaction;LOCK_TIMEOUT=30000",
            "distributed-supervisor.cluster.port=24400"
        })
class CallerTransactionTest {

    @Autowired
    DistributedSupervisor supervisor;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    PlatformTransactionManager manager;

    @Test
    void aTimeoutNamesTheTransactionThatHoldsTheRowAndItsAdviceWorks() {
        jdbc.execute("create table stock as select 100 amount");
        supervisor.entity(Shop.Order.class, "1").ship();
        Shop.Order impatient =
                supervisor.ref("order:1").timeout(Duration.ofSeconds(1)).as(Shop.Order.class);

        assertThatThrownBy(() -> restockAndShip(impatient))
                .hasMessageContainingAll("in the transaction Stock.restock", "supervisor.messages()");
        await().until(this::amount, amount -> amount == 98);

        restockAndShip(supervisor.messages().to(Shop.Order.class, "1"));
        await().until(this::amount, amount -> amount == 107);
    }

    @Test
    void onlyAWritingTransactionGetsAWarningAndOnlyOne(CapturedOutput output) {
        for (String id : List.of("2", "3")) {
            Shop.Order order = supervisor.entity(Shop.Order.class, id);
            order.mail();
            inTransaction("Stock.read", true, order::mail);
            inTransaction("Stock.write", false, order::mail);
        }

        assertThat(output.getOut())
                .containsOnlyOnce("is called in")
                .contains("'order:2' is called in the transaction Stock.write");
    }

    private int amount() {
        return jdbc.queryForObject("select amount from stock", Integer.class);
    }

    private void restockAndShip(Shop.Order order) {
        inTransaction("Stock.restock", false, () -> {
            jdbc.update("update stock set amount = amount + 10");
            order.ship();
        });
    }

    private void inTransaction(String name, boolean readOnly, Runnable work) {
        TransactionTemplate template = new TransactionTemplate(manager);
        template.setName(name);
        template.setReadOnly(readOnly);
        template.executeWithoutResult(status -> work.run());
    }
}
