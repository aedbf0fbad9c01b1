package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.internal.bridge.MessageTable.NewMessage;
import io.github.distributedsupervisor.internal.bridge.NameRules;
import io.github.distributedsupervisor.internal.calls.content.HandledNames;
import io.github.distributedsupervisor.internal.calls.content.Tenants;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.CurrentChild.InTransaction;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.OwnName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The rows of one send, which commit together. With a name, its {@linkplain NameRules markers} come first. Used by one thread. */
final class Publication {

    private static final Logger LOG = LogText.logger(Publication.class);

    /** As in the table; null for none. */
    final @Nullable String name;

    private final SendingNode node;
    private final long sentAt;
    private final List<NewMessage> rows = new ArrayList<>(1);
    private final List<Runnable> afterCommit = new ArrayList<>(1);
    private final List<String> marked = new ArrayList<>(0);
    private long sparedUntil = NameRules.SPARES_NOTHING;

    Publication(SendingNode node) {
        this.node = node;
        this.sentAt = node.time().epochMillis();
        this.name = null;
    }

    /**
     * Outdates the name for the tenant of this thread, and the name without a tenant, which belongs to everybody. In an application
     * with tenants, only a shared entity may use a name without one. Runs user code.
     */
    Publication(SendingNode node, String kind, String given, String receiver) {
        String tenant = node.contexts().currentTenant(receiver);
        this.node = node;
        this.sentAt = node.time().epochMillis();
        String ofEverybody = NameRules.stored(kind, null, given);
        mark(receiver, ofEverybody);
        if (tenant == null) {
            node.contexts().requireKnownTenant();
            if (node.contexts().tenants().exist() && !runsSharedEntity(node)) {
                throw new OtherTenantException("nothing is sent or cancelled under the name '" + LogText.of(given)
                        + "', because each tenant has its own names, and this thread has none. " + Tenants.SET_TENANT);
            }
            this.name = ofEverybody;
        } else {
            String ofTenant = NameRules.stored(kind, node.contexts().tenants().hashOf(tenant), given);
            mark(receiver, ofTenant);
            this.name = runsSharedEntity(node) ? ofEverybody : ofTenant;
        }
    }

    private void mark(String receiver, String stored) {
        long until = HandledNames.sparedUntil(stored);
        sparedUntil = Math.max(sparedUntil, until);
        marked.add(stored);
        add(NewMessage.marker(receiver, stored, until), false);
    }

    /** The same for all rows, so that a marker spares all or none. The next marker of this code spares none. */
    long dueAfter(Duration delay) {
        long due = sentAt + delay.toMillis();
        return due == sentAt && NameRules.spares(sparedUntil, due) ? sparedUntil + 1 : due;
    }

    /** The names of such an entity have no tenant, like its state, unless it derives one from its id. */
    private static boolean runsSharedEntity(SendingNode node) {
        String child = CurrentChild.name();
        HostedChild hosted = child.isEmpty() ? null : node.find(child);
        if (hosted == null) {
            return false;
        }
        String type = hosted.record().spec().type();
        return node.types().classOf(type).filter(Tenants::share).isPresent()
                && node.contexts().forChild(type, child).takesTenantOfCaller();
    }

    void add(NewMessage row, boolean creates) {
        rows.add(row);
        afterCommit.add(node.sending(row, creates));
    }

    /** Inserts the rows in the transaction of this thread, at the end of its turn, or alone. */
    void insert() {
        if (rows.isEmpty() || continuesWithdrawn()) {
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

    /** The next round of a withdrawn row would undo its cancellation, or replace its replacement. */
    private boolean continuesWithdrawn() {
        if (rows.size() == marked.size() || marked.stream().allMatch(OwnName::mayUse)) {
            return false;
        }
        LOG.info(
                "nothing is sent to '{}', because its name was replaced or cancelled during the attempt that uses it again",
                rows.get(0).receiver());
        return true;
    }

    private void insertWithTurn(List<Runnable> ofTurn) {
        String receiver = rows.get(0).receiver();
        if (node.table().hasTransaction(receiver)) {
            throw new IllegalStateException(
                    "nothing was sent to child '" + EntityName.readable(receiver)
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
