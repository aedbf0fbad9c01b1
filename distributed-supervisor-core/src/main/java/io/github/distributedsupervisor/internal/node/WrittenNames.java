package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.exception.InvalidNameException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.operations.HistoryEvent;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Converts between stored names and those of operations, which have the id of an entity as it was written. */
public final class WrittenNames {

    private WrittenNames() {}

    /**
     * Returns the child that the current thread means with what it has written. An escaped name is also the type and the id of another
     * entity. It is refused while that entity exists, because the caller may mean either.
     */
    public static TenantScope.Address resolve(String text, TenantScope scope, Predicate<TenantScope.Address> exists) {
        String name = EntityName.stored(text);
        TenantScope.Address child = scope.addressOfOperation(name);
        if (TenantNames.plainOf(text).indexOf('~') >= 0 && name.equals(text) && !TenantNames.isShortened(name)) {
            literally(text)
                    .filter(other -> reachable(other, scope).filter(exists).isPresent())
                    .ifPresent(other -> {
                        throw ambiguous(text, whole(name), other);
                    });
        }
        return child;
    }

    private static Optional<TenantScope.Address> reachable(String name, TenantScope scope) {
        try {
            return Optional.of(scope.addressOfOperation(name));
        } catch (SupervisorException ofNoSuchTenant) {
            return Optional.empty();
        }
    }

    private static Optional<String> literally(String name) {
        int colon = name.indexOf(':');
        try {
            String ofTenant = TenantNames.prefixIn(name);
            String plain = EntityName.of(
                    name.substring(0, colon), TenantNames.plainOf(name).substring(colon + 1));
            return Optional.of(ofTenant.isEmpty() ? plain : TenantNames.joined(ofTenant, plain));
        } catch (InvalidNameException tooLong) {
            return Optional.empty();
        }
    }

    static InvalidNameException ambiguous(String text, String unescaped, String escaped) {
        return new InvalidNameException("\"" + text
                + "\" is ambiguous, because an entity has this text in its id. Write \"" + escaped
                + "\" for that entity, or \"" + LogText.of(unescaped) + "\" for the one that the escapes stand for");
    }

    /** The type and the id without a tenant or any escapes, even where {@link EntityName#readable} keeps them. */
    static String whole(String name) {
        return name.indexOf('~') < 0 ? name : name.substring(0, name.indexOf(':') + 1) + EntityName.idOf(name);
    }

    static ChildInfo named(ChildInfo child, String name) {
        return new ChildInfo(
                name,
                child.type(),
                child.status(),
                child.node(),
                child.incarnation(),
                child.restarts(),
                child.restart(),
                child.pin(),
                child.failures());
    }

    static HistoryEvent named(HistoryEvent event, @Nullable String child) {
        return new HistoryEvent(
                event.at(),
                event.kind(),
                child,
                event.incarnation(),
                event.node(),
                event.from(),
                event.downtime(),
                event.failure(),
                event.schedule());
    }
}
