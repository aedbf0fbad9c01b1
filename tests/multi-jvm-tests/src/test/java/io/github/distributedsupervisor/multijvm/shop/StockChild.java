package io.github.distributedsupervisor.multijvm.shop;

import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import org.springframework.transaction.annotation.Transactional;

/** Inserts a row for each message. */
@SupervisedEntity(ShopApplication.STOCK)
class StockChild extends EntityChild<Integer> implements Stock {

    private final BackgroundWork work;
    private final Gates gates;

    StockChild(BackgroundWork work, Gates gates) {
        super(0);
        this.work = work;
        this.gates = gates;
    }

    @Override
    @Transactional
    public void reserve(String key) {
        setState(state() + 1);
        gates.pass(ShopApplication.STOCK, () -> work.insert("MESSAGE", key));
    }
}
