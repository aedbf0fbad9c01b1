package io.github.distributedsupervisor.multijvm.shop;

/** The calls that change or read the visits of a {@link Cart}. */
public enum Visit {
    ADD,
    READ_IN_TRANSACTION,
    ADD_ONCE,
    READ,
    ADD_IN_TRANSACTION;

    public boolean adds() {
        return this != READ && this != READ_IN_TRANSACTION;
    }

    int call(Cart cart, String call) {
        return switch (this) {
            case ADD -> cart.visit(call);
            case ADD_IN_TRANSACTION -> cart.visitInTransaction(call);
            case ADD_ONCE -> cart.visitOnce(call);
            case READ -> cart.visits(call);
            case READ_IN_TRANSACTION -> cart.visitsInTransaction(call);
        };
    }
}
