package io.github.distributedsupervisor.multijvm.outlet;

/** The entity. Each build has its own class for it. */
public interface Basket {

    void order(String request, String sku);

    /** The orders and the bonus, as the state itself and as its items count them. A build without a bonus answers 0. */
    Totals totals();

    record Totals(long orders, long ofItems, long bonus, long bonusOfItems) {}

    record Ordered(String request) {}
}
