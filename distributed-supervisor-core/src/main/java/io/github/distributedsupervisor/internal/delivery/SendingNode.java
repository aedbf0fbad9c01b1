package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.turn.hosting.Observing;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a {@link MessageSender} needs from its node, or from a supervisor of the test kit. */
public interface SendingNode {

    ChildTypes types();

    CallerContexts contexts();

    default TenantScope scope() {
        return new TenantScope(types(), contexts());
    }

    /** Null without an observer. */
    @Nullable
    Observing observing();

    MessageTable table();

    Settings settings();

    Time time();

    /** Null unless the child runs here. */
    @Nullable
    HostedChild find(String child);

    default String typeWith(Class<?> api, String method) {
        return types().typeWith(api, method);
    }

    /** Classes of the application, in addition to those of the receiver. See {@code DurableCodec.encodeDurable}. */
    default List<Class<?>> ownClasses() {
        return List.of();
    }

    boolean isKnownElsewhere(String type);

    /** Called before each insert. Returns what follows its commit. */
    Runnable sending(MessageTable.NewMessage message, boolean creates);
}
