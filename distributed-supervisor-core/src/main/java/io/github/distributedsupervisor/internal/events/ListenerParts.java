package io.github.distributedsupervisor.internal.events;

import io.github.distributedsupervisor.internal.child.ProcessOwner;
import io.github.distributedsupervisor.internal.child.ProcessServices;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.transactions.DurableListener;
import io.github.distributedsupervisor.internal.transactions.ListenerSlots;
import io.github.distributedsupervisor.internal.transactions.MessageTable;
import io.github.distributedsupervisor.internal.transactions.Transactions;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one instance of a listener's child works with.
 *
 * @param threads runs its methods and statements
 * @param slots null when the application has chosen the concurrency
 */
record ListenerParts(
        String name,
        long incarnation,
        ListenerType type,
        ProcessServices services,
        ProcessOwner host,
        Transactions transactions,
        MessageTable table,
        Timer threads,
        @Nullable ListenerSlots slots) {

    DurableListener listener() {
        return type.listener();
    }

    /** The reads of events know only the pause of the current name. Asks the database only for a renamed listener. */
    boolean isPausedUnderFormerName() {
        List<String> names = listener().names();
        return names.size() > 1 && !Collections.disjoint(names.subList(1, names.size()), table.pausedTypes());
    }

    /** Names the listener in a message. */
    String subject() {
        return CurrentChild.describeListener(name);
    }

    Time time() {
        return services.time();
    }
}
