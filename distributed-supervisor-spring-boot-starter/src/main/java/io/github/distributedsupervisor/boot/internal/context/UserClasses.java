package io.github.distributedsupervisor.boot.internal.context;

import io.github.distributedsupervisor.internal.bridge.ApplicationClasses;
import io.github.distributedsupervisor.internal.bridge.ClassVersions.Conversion;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.security.Principal;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.AuthenticatedPrincipal;
import org.springframework.util.ClassUtils;

/** Decides which classes a user may consist of. Their names come from the network and the store, so no other is instantiated. */
final class UserClasses {

    static final String SPRING_SECURITY = "org.springframework.security.";

    /** A class of Spring Security that implements one of these may be part of a user. */
    private static final List<Class<?>> OF_USER =
            List.of(Serializable.class, Principal.class, AuthenticatedPrincipal.class);

    /** The libraries whose maps and collections have all their elements in memory. Two of them parse claims. */
    private static final List<String> WITH_PLAIN_CONTAINERS = List.of(
            "java.",
            "kotlin.collections.",
            "com.google.common.collect.",
            "com.nimbusds.",
            "net.minidev.json.",
            "org.springframework.util.");

    private static final int MANY = 1_000;

    private final ApplicationClasses application;
    private final Map<String, Class<?>> loaded = new ConcurrentHashMap<>();
    private final Map<Class<?>, String> descriptions = new ConcurrentHashMap<>();
    private final Map<List<Object>, Conversion> conversions = new ConcurrentHashMap<>();

    UserClasses(ApplicationClasses application) {
        this.application = application;
    }

    static boolean isOfJdk(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader == null || loader == ClassLoader.getPlatformClassLoader();
    }

    static boolean isOfSpring(Class<?> type) {
        return type.getName().startsWith(SPRING_SECURITY);
    }

    /** Whether the object is a map or a collection that can be read without a query. */
    static boolean isPlainContainer(Object value) {
        if (!(value instanceof Collection || value instanceof Map)) {
            return false;
        }
        String name = value.getClass().getName();
        for (String prefix : WITH_PLAIN_CONTAINERS) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return isOfHibernate(value) && Hibernates.isLoaded(value);
    }

    static boolean isOfHibernate(Object value) {
        return value.getClass().getName().startsWith("org.hibernate.");
    }

    static boolean isDeclaredBySpring(Field field) {
        return isOfSpring(field.getDeclaringClass());
    }

    boolean allows(Class<?> type) {
        return (isOfSpring(type) && OF_USER.stream().anyMatch(each -> each.isAssignableFrom(type)))
                || application.allowed().test(type.getName());
    }

    /** Like {@link #load}, for a class that is going to be initialized. */
    Class<?> loadAllowed(String savedName) {
        Class<?> type = load(savedName);
        if (!allows(type)) {
            throw refusalOf(type);
        }
        return type;
    }

    /** Tells another version of the application which fields this one has. */
    String descriptionOf(Class<?> type) {
        return descriptions.computeIfAbsent(
                type, unknown -> application.versions().describe(type, UserClasses::isDeclaredBySpring));
    }

    /** Null if the class is as it was described. */
    @Nullable
    Conversion conversionOf(String description, Class<?> type) {
        if (description.equals(descriptionOf(type))) {
            return null;
        }
        List<Object> key = List.of(type, description);
        Conversion conversion = conversions.get(key);
        if (conversion == null) {
            conversion = application
                    .versions()
                    .compare(
                            description,
                            type,
                            UserClasses::isDeclaredBySpring,
                            value -> new UserReader(this, contentOf(value)).whole(),
                            this::haveSameContent);
            if (conversions.size() < MANY) {
                conversions.put(key, conversion);
            }
        }
        return conversion;
    }

    private boolean haveSameContent(@Nullable Object one, @Nullable Object other) {
        try {
            return Arrays.equals(contentOf(one), contentOf(other));
        } catch (NoTrueCopy e) {
            return false;
        }
    }

    private byte[] contentOf(@Nullable Object value) {
        UserWriter writer = new UserWriter(this, new Secrets("", ""), true);
        writer.value(value);
        return writer.bytes();
    }

    Class<?> load(String savedName) {
        Class<?> type = find(savedName);
        if (type == null) {
            throw new NoTrueCopy("this node lacks the class " + savedName + ". If it was renamed, list it in"
                    + " META-INF/distributed-supervisor/renamed-classes.properties.");
        }
        return type;
    }

    /** Follows renames, and does not initialize the class. Null if this node lacks it. */
    @Nullable
    Class<?> find(String savedName) {
        Class<?> type = loaded.get(savedName);
        if (type == null) {
            try {
                type = ClassUtils.forName(application.nameOfToday().apply(savedName), application.loader());
            } catch (ClassNotFoundException | LinkageError e) {
                return null;
            }
            if (loaded.size() < MANY) {
                loaded.put(savedName, type);
            }
        }
        return type;
    }

    static NoTrueCopy refusalOf(Class<?> type) {
        return new NoTrueCopy("it contains a " + type.getName() + ". If that class is plain data, add its package to"
                + " distributed-supervisor.message-packages.");
    }

    /** Loaded only with Hibernate. */
    private static final class Hibernates {

        static boolean isLoaded(Object container) {
            return org.hibernate.Hibernate.isInitialized(container);
        }
    }
}
