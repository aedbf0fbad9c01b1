package io.github.distributedsupervisor.boot.internal.context;

import io.github.distributedsupervisor.internal.bridge.ApplicationClasses;
import java.io.Serializable;
import java.security.Principal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.AuthenticatedPrincipal;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.util.ClassUtils;

/** Decides which classes a user may consist of. Their names come from the network and the store, so no other is instantiated. */
final class UserClasses {

    static final String SPRING_SECURITY = "org.springframework.security.";

    /** A class that implements one of these is part of a user, in whatever package it is. */
    private static final List<Class<?>> OF_USER =
            List.of(Principal.class, AuthenticatedPrincipal.class, UserDetails.class, GrantedAuthority.class);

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
    private final Map<Class<?>, Boolean> allowed = new ConcurrentHashMap<>();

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

    boolean allows(Class<?> type) {
        return allowed.computeIfAbsent(
                type,
                unknown -> application.allowed().test(type.getName())
                        || (isOfSpring(type) && Serializable.class.isAssignableFrom(type))
                        || OF_USER.stream().anyMatch(each -> each.isAssignableFrom(type)));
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
