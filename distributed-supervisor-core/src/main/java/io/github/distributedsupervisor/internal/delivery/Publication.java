package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.CurrentChild.InTransaction;
import io.github.distributedsupervisor.internal.turn.transactions.MessageTable.NewMessage;
import io.github.distributedsupervisor.internal.turn.transactions.NameRules;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of one send, which commit together. With a name, the first is its {@linkplain NameRules marker}. Used by one thread. */
final class Publication {

    /** As in the table; null for none. */
    final @Nullable String name;

    private final SendingNode node;
    private final List<NewMessage> rows = new ArrayList<>(1);
    private final List<Runnable> afterCommit = new ArrayList<>(1);

    Publication(SendingNode node) {
        this.node = node;
        this.name = null;
    }

    /** Runs user code, because a name belongs to the tenant of this thread. */
    Publication(SendingNode node, String kind, String given, String receiver) {
        String tenant = node.contexts().currentTenant(receiver);
        this.node = node;
        this.name = NameRules.stored(
                kind, tenant == null ? null : node.contexts().tenants().hashOf(tenant), given);
        add(NewMessage.marker(receiver, name), false);
    }

    void add(NewMessage row, boolean creates) {
        rows.add(row);
        afterCommit.add(node.sending(row, creates));
    }

    /** Inserts the rows in the transaction of this thread, at the end of its turn, or alone. */
    void insert() {
        if (rows.isEmpty()) {
            return;
        }
        List<Runnable> ofTurn = CurrentChild.outgoing();
        if (ofTurn != null && CurrentChild.transaction() == InTransaction.NO) {
            insertWithTurn(ofTurn);
        } else if (!insertInTransaction()) {
            if (rows.size() == 1) {
                node.table().insert(rows.get(0));
            } else {
                node.table().insertAll(rows);
            }
            afterCommit.forEach(Runnable::run);
        }
    }

    private void insertWithTurn(List<Runnable> ofTurn) {
        String receiver = rows.get(0).receiver();
        if (node.table().hasTransaction(receiver)) {
            throw new IllegalStateException(
                    "nothing was sent to child '" + receiver
                            + "', because the transaction of the sender is not that of"
                            + " its child's turn, so a repeated turn would send again. Put @Transactional on the method of the child");
        }
        ofTurn.add(() -> {
            if (!insertInTransaction()) {
                throw new IllegalStateException("the turn has no transaction for its message to '" + receiver + "'");
            }
        });
    }

    /** Returns false when there is no transaction, which the first row finds out. */
    private boolean insertInTransaction() {
        for (int i = 0; i < rows.size(); i++) {
            if (!node.table().insertInTransaction(rows.get(i), afterCommit.get(i))) {
                return false;
            }
        }
        return true;
    }
}
