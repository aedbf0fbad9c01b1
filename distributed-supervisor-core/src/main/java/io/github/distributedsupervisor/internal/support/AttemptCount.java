package io.github.distributedsupervisor.internal.support;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the number of failed attempts at the end of the text of a failure. Neither a row nor a record has another place for
 * it that earlier releases can read. Pure functions.
 */
public final class AttemptCount {

    private static final Pattern NOTE = Pattern.compile(" \\[attempts so far: (\\d{1,9})]\\z");

    private static final Pattern OBSTACLES = Pattern.compile(" \\[counted for its limit: (\\d{1,9})]\\z");

    private AttemptCount() {}

    /** How many attempts of a run have counted for its limit. That note comes before the other. */
    public static int obstaclesIn(String failure) {
        Matcher note = OBSTACLES.matcher(without(failure));
        return note.find() ? Integer.parseInt(note.group(1)) : 0;
    }

    /** Notes both counts in the failure of a run. */
    public static String withCounts(String failure, int obstacles, int attempts) {
        String text = obstacles == 0 ? failure : failure + " [counted for its limit: " + obstacles + "]";
        return attempts > 1 ? addTo(text, attempts, Integer.MAX_VALUE) : text;
    }

    /** Gives another text the counts that the failure of a run has. */
    public static String withCountsOf(String failure, String text) {
        return withCounts(text, obstaclesIn(failure), in(failure, 1));
    }

    /** Returns the number in the text of a failure, or {@code otherwise} if it has none. */
    public static int in(String failure, int otherwise) {
        Matcher note = NOTE.matcher(failure);
        return note.find() ? Integer.parseInt(note.group(1)) : otherwise;
    }

    /** Shortens the text if the result would exceed a length. */
    public static String addTo(String failure, int attempts, int longest) {
        String note = " [attempts so far: " + attempts + "]";
        String text = without(failure);
        return text.substring(0, Math.min(text.length(), longest - note.length())) + note;
    }

    public static String without(String failure) {
        return NOTE.matcher(failure).replaceFirst("");
    }
}
