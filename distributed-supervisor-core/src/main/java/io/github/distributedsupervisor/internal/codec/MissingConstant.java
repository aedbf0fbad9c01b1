package io.github.distributedsupervisor.internal.codec;

/** Explains that an enum lacks a saved constant. This is the only problem of the codec whose text has a saved value. */
final class MissingConstant {

    private static final String LACKS = " has no constant ";

    private MissingConstant() {}

    static String named(String className, String name) {
        return text(className, name, "@FormerName(\"" + name + "\")");
    }

    /** For a constant that may be sensitive. */
    static String unnamed(String className) {
        return text(className, "of the saved name", "@FormerName");
    }

    /** Takes the name out of a problem that ends with this explanation. Returns any other problem as it is. */
    static String withoutName(String problem) {
        int end = problem.indexOf(LACKS);
        return end < 0 ? problem : unnamed(problem.substring(0, end));
    }

    private static String text(String subject, String constant, String annotation) {
        return subject + LACKS + constant + " on this node. If it is new, use it only when all nodes have it. If it was"
                + " renamed or replaced, put " + annotation + " on its successor";
    }
}
