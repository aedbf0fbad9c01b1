package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.support.FailureText;
import java.lang.reflect.Field;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.fory.exception.InsecureException;

/** Explains why a value cannot be sent: which class is the reason, and what to do about it. */
public final class Refusals {

    /**
     * Finds the class name in the message of an {@link InsecureException}. The exception has no other way to get it.
     */
    private static final Pattern CLASS = Pattern.compile("(?:the )?(?:class )?(\\S+) .*", Pattern.CASE_INSENSITIVE);

    private static final Pattern OF_THE_JDK = Pattern.compile("(java|javax|jdk|sun|com\\.sun)\\..*");

    /** Finds the class name in what the encoder says about threads, locks and the like. */
    private static final Pattern NO_DATA = Pattern.compile("Class (?:class )?(\\S+) doesn't support serialization.*");

    private static final String LAMBDA =
            "a lambda expression cannot be sent to other nodes; send data, such as a record,"
                    + " and let the child do the work";

    private Refusals() {}

    /** @param value the value that could not be encoded */
    static String reasonOf(Object value, Throwable failure) {
        for (Field field : value.getClass().getDeclaredFields()) {
            if (field.isSynthetic() && field.getName().startsWith("this$")) {
                return "it is an object of an inner class, which contains the object around it; make the class static,"
                        + " or use a record";
            }
        }
        return reasonOf(failure);
    }

    public static String reasonOf(Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof ClassNotFoundException missing) {
                return "the node that receives it does not have the class " + missing.getMessage()
                        + "; run the same version of the application on all nodes, or send objects of a new class only"
                        + " when all nodes have it";
            }
            if (each instanceof InsecureException refused) {
                Matcher matcher = CLASS.matcher(String.valueOf(refused.getMessage()));
                if (matcher.matches()) {
                    return ofClass(matcher.group(1));
                }
            }
        }
        return withoutData(failure);
    }

    private static String withoutData(Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (String.valueOf(each.getMessage()).startsWith("Lambda class ")) {
                return LAMBDA;
            }
            Matcher matcher = NO_DATA.matcher(String.valueOf(each.getMessage()));
            if (matcher.matches()) {
                return "it contains a " + matcher.group(1)
                        + ", which exists on this node only; keep only data in it, or make that field transient";
            }
        }
        return FailureText.summaryOf(failure);
    }

    public static String ofClass(String className) {
        if (className.contains("$$Lambda")) {
            return LAMBDA;
        }
        String element = className.replaceAll("^\\[+L?|;$", "");
        if (OF_THE_JDK.matcher(element).matches()) {
            return "messages cannot contain " + element + "; only value types and collections of the JDK are allowed";
        }
        int end = element.lastIndexOf('.');
        return "the class " + element + " is not allowed in messages; add its package to the property"
                + " distributed-supervisor.message-packages=" + element.substring(0, Math.max(0, end))
                + " (without Spring: builder.messagePackage)";
    }
}
