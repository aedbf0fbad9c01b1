package io.github.distributedsupervisor.boot.autoconfigure;

import java.util.HashMap;
import java.util.Map;
import org.springframework.core.env.MapPropertySource;
import org.springframework.mock.env.MockEnvironment;

/** Lists the values that the recommended set-up changes, as cells for docs/reference/properties.md. */
public final class RecommendedValues {

    private static final String PREFIX = "distributed-supervisor.";

    /** The values that a node chooses at its start, and that are therefore not in the environment. */
    private static final Map<String, String> CHOSEN_LATER = Map.of(
            "apply-declarations", "`true`",
            "cluster.name", "required, except on H2",
            "cluster.outage-tolerance", "`9s`, or `2m` with workers",
            "expire-casts", "`false`",
            "store.initialize-schema", "`embedded`, or `always` on H2",
            "strict-values", "`true`",
            "web.problem-details", "`true`");

    private RecommendedValues() {}

    /** Returns a new map from the name of each property to its cell. */
    public static Map<String, String> all() {
        MockEnvironment environment = new MockEnvironment()
                .withProperty(PREFIX + "defaults", "v0.6")
                .withProperty(PREFIX + "cluster.type", "database");
        ImpliedSettings.addTo(environment);
        Map<String, String> cells = new HashMap<>();
        environment.getPropertySources().stream()
                .filter(MapPropertySource.class::isInstance)
                .map(MapPropertySource.class::cast)
                .flatMap(source -> source.getSource().entrySet().stream())
                .forEach(each -> cells.put(each.getKey(), ("`" + each.getValue() + "`").replace("000ms", "s")));
        CHOSEN_LATER.forEach((name, cell) -> cells.put(PREFIX + name, cell));
        return cells;
    }
}
