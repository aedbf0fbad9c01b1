package io.github.distributedsupervisor.sample.trading;

import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.exception.RetryLaterException;
import java.time.Duration;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Confirms each trade after its commit. The provider is a table, which all nodes see. */
@Profile("!no-database")
@Component
public class Confirmations {

    private final JdbcClient jdbc;

    Confirmations(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Transactional
    @DurableEventListener(value = "confirmation", rate = "10/s")
    void confirm(Traded trade) {
        if (isProviderDown()) {
            throw RetryLaterException.after(Duration.ofSeconds(3), "the provider is down");
        }
        jdbc.sql("insert into confirmation (portfolio, number) values (?, ?)")
                .params(trade.portfolio(), trade.number())
                .update();
    }

    /** Counts the first trades of a portfolio that have no confirmation. */
    long missing(String portfolio, long trades) {
        return trades
                - jdbc.sql("select count(*) from confirmation where portfolio = ? and number <= ?")
                        .params(portfolio, trades)
                        .query(Long.class)
                        .single();
    }

    boolean isProviderDown() {
        return jdbc.sql("select count(*) from provider_outage")
                        .query(Long.class)
                        .single()
                > 0;
    }

    public void setProviderDown(boolean down) {
        jdbc.sql(down ? "insert into provider_outage values (current_timestamp)" : "delete from provider_outage")
                .update();
    }
}
