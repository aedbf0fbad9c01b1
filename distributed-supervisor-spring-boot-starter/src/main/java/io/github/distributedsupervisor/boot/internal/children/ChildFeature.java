package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.internal.bridge.ChildMailbox;
import org.jspecify.annotations.Nullable;

/** A feature of Spring that calls the methods of children, and so must go through their mailboxes. */
interface ChildFeature {

    /**
     * Called on the thread of a new instance, before it starts.
     *
     * @return runs when the instance has ended; null if the feature does not apply to it
     */
    @Nullable
    Runnable attach(String beanName, Child child, ChildMailbox mailbox);
}
