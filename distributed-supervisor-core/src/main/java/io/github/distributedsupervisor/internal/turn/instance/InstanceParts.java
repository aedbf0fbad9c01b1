package io.github.distributedsupervisor.internal.turn.instance;

import io.github.distributedsupervisor.internal.turn.hosting.ProcessOwner;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;

/** What most classes of one instance need. None of these parts knows those classes. */
public record InstanceParts(
        ChildObject child,
        Ending ending,
        OwnerLink link,
        ChildThread thread,
        Mailbox mailbox,
        ProcessServices services) {

    public String name() {
        return child.name;
    }

    /** The host of this instance. Known once its start was ordered. */
    public ProcessOwner owner() {
        return link.owner();
    }
}
