package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.FairSharePolicy.Group;
import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.turn.Attempt;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessOwner;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one instance of a listener's child works with.
 *
 * @param threads runs its methods and statements
 */
record ListenerParts(
        String name,
        long incarnation,
        ListenerType type,
        ProcessServices services,
        ProcessOwner host,
        Transactions transactions,
        MessageTable table,
        Timer threads)
        implements Attempt.Receiver {

    DurableListener listener() {
        return type.listener();
    }

    Group group() {
        return Group.ofListener(MessageTable.typeOf(name));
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

    /** A failed event waits like a delayed message, so that it holds back no other. */
    @Override
    public boolean save(StoredMessage event, MessageFailure failure) {
        return table.events().putOff(event, failure, time().epochMillis());
    }

    @Override
    public void report(StoredMessage event, MessageFailure failure, @Nullable Throwable unexpected) {
        host.eventFailed(MessageContent.describeEvent(event, failure, services.codec(), listener()), unexpected);
    }

    @Override
    public void reportUnsaved(Throwable unexpected) {
        host.workFailed(name, subject() + " has failed", unexpected);
    }

    Time time() {
        return services.time();
    }
}
