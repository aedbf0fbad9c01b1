package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.exception.InvalidNameException;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.operations.HistoryEvent;
import java.util.Optional;
import java.util.function.Predicate;

/** Converts between stored names and those of operations, which have the id of an entity as it was written. */
public final class WrittenNames {

    private WrittenNames() {}

    /**
     * Returns the stored name for what a caller has written. An escaped name is also the type and the id of another
     * entity. It is refused while that entity exists, because the caller may mean either.
     */
    public static String resolve(String text, Predicate<String> exists) {
        String name = EntityName.stored(text);
        if (text.indexOf('~') >= 0 && name.equals(text)) {
            literally(text).filter(exists).ifPresent(other -> {
                throw ambiguous(text, whole(name), other);
            });
        }
        return name;
    }

    private static Optional<String> literally(String name) {
        int colon = name.indexOf(':');
        try {
            return Optional.of(EntityName.of(name.substring(0, colon), name.substring(colon + 1)));
        } catch (InvalidNameException tooLong) {
            return Optional.empty();
        }
    }

    static InvalidNameException ambiguous(String text, String unescaped, String escaped) {
        return new InvalidNameException("\"" + text
                + "\" is ambiguous, because an entity has this text in its id. Write \"" + escaped
                + "\" for that entity, or \"" + LogText.of(unescaped) + "\" for the one that the escapes stand for");
    }

    /** The type and the id without any escapes, even where {@link EntityName#readable} keeps them. */
    static String whole(String name) {
        return name.indexOf('~') < 0 ? name : name.substring(0, name.indexOf(':') + 1) + EntityName.idOf(name);
    }

    public static ChildInfo in(ChildInfo child) {
        return new ChildInfo(
                EntityName.readable(child.name()),
                child.type(),
                child.status(),
                child.node(),
                child.incarnation(),
                child.restarts(),
                child.restart(),
                child.pin(),
                child.failures());
    }

    static HistoryEvent in(HistoryEvent event) {
        String child = event.child();
        return new HistoryEvent(
                event.at(),
                event.kind(),
                child == null ? null : EntityName.readable(child),
                event.incarnation(),
                event.node(),
                event.from(),
                event.downtime(),
                event.failure(),
                event.schedule());
    }
}
