package io.github.distributedsupervisor.internal.presence;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.exception.ChildReplyException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.calls.content.OnceMethod;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.hosting.InstanceMaker;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Gives a registered object the form of a child that has only the methods of one interface. */
record ObjectMaker(Class<?> api, Object target) implements InstanceMaker, InvocationHandler {

    /**
     * Nothing could restart the object, so each exception is an answer. Its own threads use it anyway, so a call need not
     * wait for the future of an earlier one.
     */
    private static final ChildClass TRAITS = new ChildClass(
            ChildClass.PLAIN.declared(), false, true, Set.of(Exception.class.getName()), false, false, false);

    /** Callers get the exceptions as from an entity. Those of the library are about other calls, so they stay wrapped. */
    private static final ChildFactory EXCEPTIONS = new ChildFactory() {
        @Override
        public Child create(List<@Nullable Object> arguments) {
            throw new UnsupportedOperationException("a registered object exists already");
        }

        @Override
        public boolean isRefusal(Child child, Throwable failure) {
            Throwable thrown = FailureText.unwrapped(failure);
            return !thrown.getClass().getPackageName().equals(SupervisorException.class.getPackageName());
        }
    };

    private static final ClassValue<Map<Method, Method>> ACCESSIBLE = new ClassValue<>() {
        @Override
        protected Map<Method, Method> computeValue(Class<?> type) {
            Map<Method, Method> methods = new HashMap<>();
            for (Method method : type.getMethods()) {
                method.trySetAccessible(); // the interface need not be public
                methods.put(method, method);
            }
            return methods;
        }
    };

    /** Refuses what calls could not reach, or would expect more of than a registration can give. */
    ObjectMaker {
        if (!api.isInterface() || !api.isInstance(Objects.requireNonNull(target, "object"))) {
            throw new IllegalArgumentException("an object is registered with an interface that it implements, but "
                    + api.getName() + " is none of " + target.getClass().getName());
        }
        if (Child.class.isAssignableFrom(api) || Stateful.class.isAssignableFrom(api)) {
            throw new IllegalArgumentException(
                    api.getName() + " extends Child or Stateful, but a registered object is"
                            + " neither started nor saved. Register it with an interface that has only the methods for callers");
        }
        if (!OnceMethod.allOf(api).isEmpty()) {
            throw new IllegalArgumentException(
                    api.getName() + " has @Once or @RequestKey, but a registered object keeps"
                            + " no receipts. Remove the annotation, or let an entity take such calls");
        }
    }

    @Override
    public Child make() {
        ClassLoader loader = api.getClassLoader();
        ClassLoader own = Child.class.getClassLoader();
        boolean ofJdk = loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
        return (Child) Proxy.newProxyInstance(ofJdk ? own : loader, new Class<?>[] {api, Child.class}, this);
    }

    /** For the tags of observations. No child has this type. */
    @Override
    public String type() {
        return "(registration)";
    }

    @Override
    public ChildFactory factory() {
        return EXCEPTIONS;
    }

    @Override
    public ChildClass traitsOf(Class<?> type) {
        return TRAITS;
    }

    @Override
    public void dispose(Child child) {}

    @Override
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        if (method.getDeclaringClass() == Child.class) {
            if (method.getName().equals("onStart") || method.getName().equals("onStop")) {
                return null;
            }
            throw new ChildReplyException(
                    "a registered object takes no plain messages; call it with supervisor.child(name, "
                            + api.getSimpleName() + ".class)");
        }
        try {
            return ACCESSIBLE.get(api).getOrDefault(method, method).invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
