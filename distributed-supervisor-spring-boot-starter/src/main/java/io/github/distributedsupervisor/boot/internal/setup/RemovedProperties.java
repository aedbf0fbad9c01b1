package io.github.distributedsupervisor.boot.internal.setup;

import java.util.List;

/** The properties that are ignored without a warning. The configuration metadata lists them with their reasons. */
public final class RemovedProperties {

    /** Without the prefix. */
    public static final List<String> NAMES = List.of(
            "apply-declarations",
            "cluster.records",
            "cluster.ssl.required",
            "defaults",
            "expire-casts",
            "receipts-ignore",
            "store.platform",
            "store.schema",
            "store.type",
            "strict-values",
            "web.problem-details");

    private static final String FURTHER = "supervisors";

    private RemovedProperties() {}

    /** Whether a property or an environment variable is one of them, also for a further supervisor. */
    public static boolean contains(String name) {
        return PropertyNames.split(name).filter(RemovedProperties::isRemoved).isPresent();
    }

    private static boolean isRemoved(List<String> words) {
        if (!words.get(0).equals(FURTHER)) {
            return spell(words);
        }
        for (int start = 2; start < words.size(); start++) {
            if (spell(words.subList(start, words.size()))) {
                return true;
            }
        }
        return false;
    }

    private static boolean spell(List<String> words) {
        String letters = String.join("", words);
        return NAMES.stream().anyMatch(name -> name.replaceAll("[.-]", "").equals(letters));
    }
}
