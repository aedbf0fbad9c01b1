package io.github.distributedsupervisor.internal.presence;

import io.github.distributedsupervisor.internal.bridge.TenantNames;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names that a watcher or a list sees. Pure functions.
 *
 * @param scope that of the only tenant whose registrations it sees; null for all tenants and all workers
 * @param own whether that is the watcher's tenant, whose names it gets without the tenant
 * @param withWorkers whether such a watcher also sees workers, which have no tenant in their names
 * @param text a name or a prefix, in the form of {@link NameParts#textOf}
 */
record Selection(@Nullable String scope, boolean own, boolean withWorkers, String text, boolean exact) {

    /** The scopes in which it looks. */
    List<String> scopes(Supplier<List<String>> all) {
        return scope == null ? all.get() : withWorkers ? List.of("", scope) : List.of(scope);
    }

    boolean fits(String textOfName) {
        return exact ? textOfName.equals(text) : textOfName.startsWith(text);
    }

    /** Whether the watcher can be told of a name in this form. */
    boolean covers(String shown) {
        String ofName = NameParts.scopeOf(shown);
        return fits(NameParts.textOf(shown)) && (scope == null || ofName.equals(own ? "" : scope));
    }

    /** The stored names that it covers now, after a key. */
    Stream<String> namesIn(NameTable table, String afterKey) {
        return scopes(table::scopes).stream()
                .flatMap(each ->
                        table.names(each, text, afterKey).takeWhile(name -> !exact || fits(NameParts.textOf(name))));
    }

    /** A stored name in the form that the watcher uses. */
    String shown(String name) {
        return own ? TenantNames.plainOf(name) : name;
    }

    /** What is behind a name in that form. A worker comes first, because a registration with its name is about to end. */
    @Nullable
    Claim find(NameTable table, String shown) {
        if (!own) {
            return table.winnerOf(shown);
        }
        Claim worker = withWorkers ? table.winnerOf(shown) : null;
        return worker != null ? worker : table.winnerOf(NameParts.inScope(Objects.requireNonNull(scope), shown));
    }
}
