package io.github.distributedsupervisor.boot.internal.setup;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Finds the known name that is most similar to an unknown one. */
public final class NearestName {

    private NearestName() {}

    /** Returns the known name with the fewest changed letters, if it is similar enough. */
    public static Optional<String> find(String name, Collection<String> known) {
        return known.stream()
                .min(Comparator.comparingInt(candidate -> distance(name, candidate)))
                .filter(nearest -> distance(name, nearest) <= Math.max(2, name.length() / 3));
    }

    /** Says what to do about an unknown type of children. */
    public static String actionForUnknownType(String type, Collection<String> known) {
        return find(type, known)
                        .map(name -> "Did you mean '" + name + "'? Else give")
                        .orElse("Give")
                + " a class that implements Child the annotation @SupervisedChild(\"" + type + "\")."
                + " The class must be in the package of the class with @SpringBootApplication, or below it. For a class"
                + " elsewhere, define a @Bean method with @Scope(\"prototype\") that returns it.";
    }

    /**
     * The edit distance, ignoring case. See Levenshtein, "Binary codes capable of correcting deletions, insertions, and
     * reversals", 1966.
     */
    private static int distance(String one, String other) {
        String from = one.toLowerCase(Locale.ROOT);
        String to = other.toLowerCase(Locale.ROOT);
        int[] row = new int[to.length() + 1];
        for (int j = 0; j <= to.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[to.length()];
    }
}
