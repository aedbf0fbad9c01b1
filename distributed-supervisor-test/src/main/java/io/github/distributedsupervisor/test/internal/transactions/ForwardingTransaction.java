package io.github.distributedsupervisor.test.internal.transactions;

import io.github.distributedsupervisor.internal.bridge.Obstacle;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import io.github.distributedsupervisor.internal.bridge.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Passes all calls to another transaction. */
abstract class ForwardingTransaction implements Transaction {

    private final Transaction inner;

    ForwardingTransaction(Transaction inner) {
        this.inner = inner;
    }

    @Override
    public boolean mustRollBack(@Nullable Throwable failure) {
        return inner.mustRollBack(failure);
    }

    @Override
    public boolean meetsSetback(Throwable failure) {
        return inner.meetsSetback(failure);
    }

    @Override
    public void demandNew(List<StoredReceipt.Key> keys) {
        inner.demandNew(keys);
    }

    @Override
    public boolean write(StoredChild row) {
        return inner.write(row);
    }

    @Override
    public void commit(Steps steps) {
        inner.commit(steps);
    }

    @Override
    public boolean wasRefused(Throwable failure) {
        return inner.wasRefused(failure);
    }

    @Override
    public void writeWithoutRow(String child) {
        inner.writeWithoutRow(child);
    }

    @Override
    public void rollBack() {
        inner.rollBack();
    }

    @Override
    public Obstacle obstacleOf(Throwable failure) {
        return inner.obstacleOf(failure);
    }

    @Override
    public String explain(Throwable failure) {
        return inner.explain(failure);
    }

    @Override
    public boolean delete(StoredMessage message) {
        return inner.delete(message);
    }
}
