package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.exception.LostTenantException;
import io.github.distributedsupervisor.exception.PrincipalUnavailableException;
import io.github.distributedsupervisor.spi.ExceptionForm;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides which classes of exceptions a reply may create on this node, and creates them. */
public final class ExceptionClasses {

    private static final List<String> LIBRARIES =
            List.of("java.", "jakarta.", "org.springframework.", "org.hibernate.");

    /** Kept, because the JDK generates a class for each. */
    private static final ClassValue<Constructor<?>> CONSTRUCTORS = new ClassValue<>() {
        @Override
        protected Constructor<?> computeValue(Class<?> type) {
            try {
                return constructorOf(type);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("this JVM lacks the module jdk.unsupported", e);
            }
        }
    };

    private final ClassLoader loader;
    private final Set<String> packages;
    private final Map<String, ExceptionForm<?>> forms;

    /**
     * Creates the list of a supervisor.
     *
     * @param packages the packages that are allowed in messages
     * @param forms by the names of their classes
     */
    public ExceptionClasses(ClassLoader loader, Set<String> packages, Map<String, ExceptionForm<?>> forms) {
        this.loader = loader;
        this.packages = Set.copyOf(packages);
        this.forms = Map.copyOf(forms);
    }

    @Nullable
    ExceptionForm<?> formOf(String name) {
        return forms.get(name);
    }

    /**
     * The exception class of a name, if the called method declares it, it has a form, or it is in a package of the
     * known libraries or in one that is allowed in messages. No other class is loaded, and none is initialized here.
     */
    @Nullable
    Class<?> find(String name, List<Class<?>> declared) {
        ExceptionForm<?> form = forms.get(name);
        Class<?> type = declared.stream()
                .filter(each -> each.getName().equals(name))
                .findFirst()
                .orElseGet(() -> form != null ? form.type() : load(name));
        return type != null && Exception.class.isAssignableFrom(type) ? type : null;
    }

    /** Whether a class is in one of the packages that are allowed in messages. */
    public boolean isOfApplication(String name) {
        return packages.stream().anyMatch(each -> each.isEmpty() ? !name.contains(".") : name.startsWith(each + "."));
    }

    private @Nullable Class<?> load(String name) {
        if (name.equals(LostTenantException.class.getName())) {
            return LostTenantException.class;
        }
        if (name.equals(PrincipalUnavailableException.class.getName())) {
            return PrincipalUnavailableException.class;
        }
        boolean allowed = LIBRARIES.stream().anyMatch(name::startsWith) || isOfApplication(name);
        try {
            return allowed ? Class.forName(name, false, loader) : null;
        } catch (ClassNotFoundException | LinkageError e) {
            return null; // the other node has another version of the application
        }
    }

    /** The fields that belong to the state of an exception, of one class without its superclasses. */
    static List<Field> fieldsOf(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
                .toList();
    }

    /**
     * Creates an exception with a constructor of the JDK. Its own constructors do not run, because nobody knows what
     * they do with their arguments.
     *
     * @param arguments for the constructor of its {@link JdkException}; without one, the message
     */
    static Exception create(Class<?> type, @Nullable Object[] arguments) throws ReflectiveOperationException {
        return (Exception) CONSTRUCTORS.get(type).newInstance(arguments);
    }

    /** The JDK offers this to serialization LIBRARIES. It is called by reflection, because newer compilers warn of it. */
    private static Constructor<?> constructorOf(Class<?> type) throws ReflectiveOperationException {
        Constructor<?> inherited = Throwable.class.getConstructor(String.class);
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            JdkException known = JdkException.of(each);
            inherited = known == null ? inherited : known.constructor();
        }
        Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
        return (Constructor<?>) factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                .invoke(factory.getMethod("getReflectionFactory").invoke(null), type, inherited);
    }
}
