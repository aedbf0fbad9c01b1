package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.DurableEvents;
import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.NameRules;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Publishes the events of {@code supervisor.events()}, with the delay and the name of its sender. Any thread. */
record EventSender(MessageSender sender) implements DurableEvents {

    @Override
    public DurableEvents after(Duration delay) {
        return new EventSender(sender.after(delay));
    }

    @Override
    public DurableEvents named(String name) {
        return new EventSender(sender.named(name));
    }

    /** Encodes all rows first, so that an invalid event replaces nothing. */
    @Override
    public void publish(Object event) {
        List<DurableListener.Selected> listeners = selection().of(Objects.requireNonNull(event, "event"));
        String to = listeners.isEmpty() ? MessageTable.NOBODY : listeners.get(0).listener() + ":" + DurableListener.ID;
        Publication rows = sender.publication(NameRules.OF_EVENT, to);
        listeners.forEach(each -> sender.publish(each, event, rows));
        rows.insert();
    }

    @Override
    public void cancel(String name) {
        var unused = selection(); // another supervisor would cancel nothing
        sender.named(name).publication(NameRules.OF_EVENT, MessageTable.NOBODY).insert();
    }

    private DurableListener.Selection selection() {
        DurableListener.Selection selection = sender.parts().types().listenerSelection;
        if (selection == null) {
            throw new IllegalStateException("this supervisor has no durable listeners. They belong to the first"
                    + " supervisor of the Spring Boot starter, so use the events() of that one");
        }
        return selection;
    }
}
