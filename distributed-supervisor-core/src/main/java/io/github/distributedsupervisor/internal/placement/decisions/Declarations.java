package io.github.distributedsupervisor.internal.placement.decisions;

import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the application on one node says about its children.
 *
 * @param children the declared children, by name
 * @param templates the specs of on-demand types, by type
 * @param types the types that the node can run
 */
public record Declarations(Map<String, StoredSpec> children, Map<String, StoredSpec> templates, Set<String> types) {

    /** The declaration for a name, or else its template; null when there is neither. */
    public @Nullable StoredSpec of(String name) {
        StoredSpec declared = children.get(name);
        int colon = name.indexOf(':');
        if (declared != null || colon < 0) {
            return declared;
        }
        StoredSpec template = templates.get(name.substring(0, colon));
        return template == null ? null : template.named(name);
    }
}
