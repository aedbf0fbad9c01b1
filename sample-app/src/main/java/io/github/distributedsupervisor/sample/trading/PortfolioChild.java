package io.github.distributedsupervisor.sample.trading;

import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;

/** Its state is the number of its trades. That state, the row of a trade and its event commit together. */
@Profile("!no-database")
@SupervisedEntity("portfolio")
class PortfolioChild extends EntityChild<Long> implements Portfolio {

    private final JdbcClient jdbc;
    private final ApplicationEventPublisher events;

    PortfolioChild(JdbcClient jdbc, ApplicationEventPublisher events) {
        super(0L);
        this.jdbc = jdbc;
        this.events = events;
    }

    @Override
    @Transactional
    public void buy(String symbol) {
        setState(state() + 1);
        jdbc.sql("insert into trade (portfolio, number, symbol) values (?, ?, ?)")
                .params(id(), state(), symbol)
                .update();
        events.publishEvent(new Traded(id(), state()));
    }

    /** An entity handles one call at a time, so it makes no trade while it counts. */
    @Override
    public TradeCounts audit() {
        return new TradeCounts(
                state(),
                count("select count(*) from trade where portfolio = ?"),
                count("select count(*) from confirmation where portfolio = ?"));
    }

    private long count(String sql) {
        return jdbc.sql(sql).param(id()).query(Long.class).single();
    }
}
