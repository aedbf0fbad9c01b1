package io.github.distributedsupervisor.internal.calls.content;

import static io.github.distributedsupervisor.internal.calls.content.CallerContexts.HEADER;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the tenant in the headers of a message, also if the key of its accessor has been renamed since it was sent. */
final class TenantHeader {

    /** Has the name of the tenant's context, unless a receiver can recognize that name. */
    private static final String NAMED = HEADER + ".tenant";

    private static final String USUAL = "tenant";

    /** Release 0.7 takes a context with such a name for the tenant, and does not mark it in a message. */
    private static final Pattern UNMARKED = Pattern.compile(
            "(.*[.$])?(current|x)?[-_]?tenant[-_.]?(id|identifier|key|code|context)?(holder)?((threadlocal)?accessor)?",
            Pattern.CASE_INSENSITIVE);

    private final String name;
    private final boolean recognizable;

    /** Whether a receiver could take another context of this node for the tenant. */
    private final boolean mistakable;

    private final Set<String> contexts;

    /** @param contexts the names of all contexts of this node, which stand in for no other */
    TenantHeader(String name, Set<String> contexts) {
        this.name = name;
        this.recognizable = UNMARKED.matcher(name).matches();
        this.mistakable = contexts.stream().filter(each -> !each.equals(name)).anyMatch(UNMARKED.asMatchPredicate());
        this.contexts = Set.copyOf(contexts);
    }

    /** Called when the headers have the contexts of the sender. */
    void mark(Map<String, String> headers) {
        if (mistakable || (!recognizable && headers.containsKey(HEADER + name))) {
            headers.put(NAMED, name);
        }
    }

    /** Null when the message has no tenant. */
    @Nullable
    String in(Map<String, String> headers) {
        String tenant = headers.get(HEADER + name);
        if (tenant != null || headers.containsKey(CallerContexts.WITHOUT + name)) {
            return tenant;
        }
        List<String> unknown = new ArrayList<>();
        for (String header : headers.keySet()) {
            if (header.startsWith(HEADER) && !header.startsWith(HEADER + ".")) {
                unknown.add(header.substring(HEADER.length()));
            }
        }
        unknown.removeAll(contexts);
        String former = headers.containsKey(NAMED) ? headers.get(NAMED) : unmarkedAmong(unknown);
        return former != null && unknown.contains(former) ? headers.get(HEADER + former) : null;
    }

    private static @Nullable String unmarkedAmong(List<String> names) {
        return names.stream()
                .filter(UNMARKED.asMatchPredicate())
                .min(Comparator.comparing(String::length).thenComparing(Comparator.naturalOrder()))
                .orElse(null);
    }

    /** Lets a receipt have the tenant under the usual name too, under which it is still compared after a renaming. */
    void addUsualName(Map<String, @Nullable Object> identities) {
        if (identities.containsKey(name) && !contexts.contains(USUAL)) {
            identities.put(USUAL, identities.get(name));
        }
    }
}
