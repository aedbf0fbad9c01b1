package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.support.FailureText;
import java.lang.annotation.Annotation;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.fory.exception.InsecureException;
import org.jspecify.annotations.Nullable;

/** Explains why a value cannot be sent: which class is the reason, and what to do about it. */
public final class Refusals {

    /**
     * Finds the class name in the message of an {@link InsecureException}. The exception has no other way to get it.
     */
    private static final Pattern CLASS = Pattern.compile("(?:the )?(?:class )?(\\S+) .*", Pattern.CASE_INSENSITIVE);

    private static final Pattern OF_THE_JDK = Pattern.compile("(java|jdk|sun)\\..*");

    /** The lazy proxies and collections of Hibernate and EclipseLink, and what they refer to. */
    private static final Pattern OF_A_SESSION =
            Pattern.compile(".*\\$HibernateProxy.*|org\\.hibernate\\.(bytecode|collection|engine|internal|proxy)\\..*"
                    + "|org\\.eclipse\\.persistence\\.(indirection|internal)\\..*");

    private static final Pattern OF_MONEY = Pattern.compile("(javax\\.money|org\\.javamoney\\.moneta)\\..*");

    private static final String KEEP_THE_ID =
            "keep the id of the entity instead, and load it when you need it, or copy its data into a record";

    /** Finds the class name in what the encoder says about threads, locks and the like. */
    private static final Pattern NO_DATA = Pattern.compile("Class (?:class )?(\\S+) doesn't support serialization.*");

    private static final String LAMBDA =
            "a lambda expression cannot be sent to other nodes; send data, such as a record,"
                    + " and let the child do the work. For a comparator, write a class or an enum";

    private Refusals() {}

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
        if (isOfJdk(element)) {
            return "messages cannot contain " + element + "; only value types and collections of the JDK are allowed";
        }
        if (OF_A_SESSION.matcher(element).matches()) {
            return "a " + element + " is a lazy part of a JPA entity, and belongs to its session; " + KEEP_THE_ID;
        }
        String packages = isOfMoney(element)
                ? "javax.money,org.javamoney.moneta" // an amount has parts from both
                : element.substring(0, Math.max(0, element.lastIndexOf('.')));
        return "the class " + element + " is not allowed in messages; add its package to the property"
                + " distributed-supervisor.message-packages=" + packages
                + " (without Spring: builder.messagePackage). But leave out what is no data, such as a bean or a logger";
    }

    /** Libraries use the packages {@code javax} and {@code com.sun} too. */
    private static boolean isOfJdk(String className) {
        return OF_THE_JDK.matcher(className).matches()
                || ClassLoader.getPlatformClassLoader().getResource(className.replace('.', '/') + ".class") != null;
    }

    public static boolean isOfMoney(String className) {
        return OF_MONEY.matcher(className).matches();
    }

    /** What to do about a JPA entity or its lazy proxy; null for any other class. */
    public static @Nullable String ofEntity(Class<?> type) {
        Class<?> entity = entityOf(type);
        return entity == null ? null : entity.getName() + " is a JPA entity; " + KEEP_THE_ID;
    }

    /** Removes the advice that only suits a state from an explanation. */
    static String forDurable(String why) {
        return why.replace(", or make that field transient", "")
                .replace(", or move it from the record into a transient field of a class", "")
                .replace("in the state", "in it");
    }

    /** Returns the class or its nearest superclass that has {@code @Entity}, or null. */
    static @Nullable Class<?> entityOf(Class<?> type) {
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            for (Annotation annotation : each.getDeclaredAnnotations()) {
                if (annotation.annotationType().getName().equals("jakarta.persistence.Entity")) {
                    return each;
                }
            }
        }
        return null;
    }

    /** Names the field that holds a refused value, and fits the advice to its class. */
    public static String inField(Class<?> owner, String field, String why) {
        String entity = why.contains(KEEP_THE_ID) ? null : ofEntity(owner);
        String fitted = owner.isRecord() // it has no transient fields
                ? why.replace("make that field transient", "move it from the record into a transient field of a class")
                : why;
        return "in the field '" + field + "' of " + owner.getName() + ": " + fitted
                + (entity == null ? "" : ". Note that " + entity);
    }
}
