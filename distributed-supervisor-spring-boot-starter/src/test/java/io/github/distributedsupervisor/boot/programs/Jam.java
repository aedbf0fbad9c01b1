package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.boot.programs.Program.Kind;
import io.github.distributedsupervisor.operations.MessageOperations;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An event and a message of one tenant that fail and wait for their retries, while the other tenant takes a step. They have the
 * key, the name and the receiver's id that this step uses.
 */
final class Jam {

    static final String EVENT = "jammed event";
    static final String MESSAGE = "jammed message";

    private final StarterRunner runner;
    private final DistributedSupervisor supervisor;
    private final Kind kind;
    private final Script script;
    private final Set<String> parts;
    private final Set<String> failed = ConcurrentHashMap.newKeySet();
    private final Set<String> arrived = ConcurrentHashMap.newKeySet();
    private volatile boolean cleared;

    Jam(StarterRunner runner, Kind kind, Script script) {
        this.runner = runner;
        this.supervisor = runner.context().getBean(DistributedSupervisor.class);
        this.kind = kind;
        this.script = script;
        this.parts = kind.isEntity() && kind.isTransactional() ? Set.of(EVENT, MESSAGE) : Set.of(EVENT);
    }

    void begin(String nameOfEvent) {
        script.jam = this;
        supervisor.events().named(nameOfEvent).publish(new Listeners.Happened(script.id, EVENT));
        if (parts.contains(MESSAGE)) {
            supervisor.messages().to(kind.name(), script.id, Actor.class).jam();
        }
        runner.awaitUntil("the other tenant's work has failed", () -> failed.equals(parts));
    }

    /** The code of the listener and of the entity. */
    void attempt(String part) {
        if (!cleared) {
            failed.add(part);
            throw new ArithmeticException("until the other tenant is done");
        }
        arrived.add(part);
    }

    /** Fails unless all of it is still there, and arrives for its own tenant. */
    void clear() {
        cleared = true;
        MessageOperations messages = supervisor.operations().messages();
        String entity = EntityName.of(kind.name(), script.id);
        messages.repeatAll("hearer");
        if (parts.contains(MESSAGE)) {
            messages.failedOf(entity).forEach(message -> messages.repeat(message.id()));
        }
        runner.awaitUntil("the other tenant's work has arrived", () -> arrived.equals(parts));
        if (parts.contains(MESSAGE)) {
            runner.awaitMessages(Script.stored(entity));
        }
    }
}
