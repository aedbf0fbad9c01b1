package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.internal.support.ClassFile;
import io.github.distributedsupervisor.internal.support.LogText;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Finds the default methods of a child that pass a caller's key on to a method with a request key. A default method runs
 * in the child, so that call is no message and gets no receipt, although it looks as if the caller had made it.
 */
public final class DefaultMethods {

    private static final Logger LOG = LogText.logger(DefaultMethods.class);

    private static final ClassValue<Map<String, String>> CACHE = new ClassValue<>() {
        @Override
        protected Map<String, String> computeValue(Class<?> child) {
            Map<String, OnceMethod> onceMethods = OnceMethod.allOf(child);
            return onceMethods.isEmpty() ? Map.of() : new DefaultMethods(child, onceMethods).find();
        }
    };

    private final Map<String, OnceMethod> onceMethods;
    private final Set<String> interfaces = new HashSet<>();

    /** The methods that a call reaches, by name and descriptor. */
    private final Map<String, Method> methods = new HashMap<>();

    private DefaultMethods(Class<?> child, Map<String, OnceMethod> onceMethods) {
        this.onceMethods = onceMethods;
        Stream.of(child.getMethods()).forEach(method -> methods.put(nameAndDescriptor(method), method));
        collectInterfaces(child);
    }

    /** Returns why each of them is refused, by its signature, and warns of each once. */
    public static Map<String, String> thatHideKeys(Class<?> child) {
        return CACHE.get(child);
    }

    private Map<String, String> find() {
        Map<String, String> found = new HashMap<>();
        for (Method method : methods.values()) {
            String hidden = method.isDefault() && keyOf(method) == null ? keyBehind(method) : null;
            if (hidden != null) {
                LOG.warn("a call of {} cannot take effect once, because {}", method, hidden);
                found.put(ChildMethods.signatureOf(method), hidden);
            }
        }
        return Map.copyOf(found);
    }

    private void collectInterfaces(@Nullable Class<?> type) {
        if (type != null) {
            if (type.isInterface()) {
                interfaces.add(type.getName());
            }
            Stream.of(type.getInterfaces()).forEach(this::collectInterfaces);
            collectInterfaces(type.getSuperclass());
        }
    }

    private @Nullable OnceMethod keyOf(Method method) {
        OnceMethod once = onceMethods.get(ChildMethods.signatureOf(method));
        return once != null && once.keyIndex() >= 0 ? once : null;
    }

    /** A method that makes up a key, or has no parameter from which one could come, promises its callers nothing. */
    private @Nullable String keyBehind(Method method) {
        Set<ClassFile.Member> calls = new LinkedHashSet<>();
        follow(method.getDeclaringClass(), nameAndDescriptor(method), calls);
        if (calls.stream()
                .anyMatch(call ->
                        call.owner().equals(UUID.class.getName()) && call.name().equals("randomUUID"))) {
            return null;
        }
        for (ClassFile.Member call : calls) {
            Method target = interfaces.contains(call.owner()) ? methods.get(call.name() + call.descriptor()) : null;
            OnceMethod once = target == null ? null : keyOf(target);
            String hidden = target == null || once == null ? null : keyFor(target, once.keyIndex(), method);
            if (hidden != null) {
                return hidden;
            }
        }
        return null;
    }

    /** The key can come only from a parameter that the target does not take as it is. */
    private static @Nullable String keyFor(Method target, int keyIndex, Method method) {
        List<Class<?>> passedOn = new ArrayList<>(List.of(target.getParameterTypes()));
        Class<?> key = passedOn.remove(keyIndex);
        List<Class<?>> others = new ArrayList<>(List.of(method.getParameterTypes()));
        passedOn.forEach(others::remove);
        if (others.stream().noneMatch(type -> type == key || !type.isPrimitive())) {
            return null;
        }
        return "it is a default method, which runs in the child, where the @RequestKey of " + target.getName()
                + " has no effect. Put @RequestKey on a parameter of " + method.getName()
                + " too, or let the callers call " + target.getName()
                + ". If its callers have no key, move the method's body into the class of the child";
    }

    /** Collects the calls of a method, of its lambdas, and of the private and default methods that they call. */
    private void follow(Class<?> owner, String method, Set<ClassFile.Member> calls) {
        String lambdas = "lambda$" + method.substring(0, method.indexOf('(')) + "$";
        for (ClassFile.Member call : callsIn(owner, method, lambdas)) {
            String called = call.name() + call.descriptor();
            Method target = methods.get(called);
            if (calls.add(call) && interfaces.contains(call.owner())) {
                if (target == null) {
                    follow(owner, called, calls);
                } else if (target.isDefault() && keyOf(target) == null) {
                    follow(target.getDeclaringClass(), called, calls);
                }
            }
        }
    }

    /** Operands are not told from instructions. One would have to look like a call, and be followed by a method's index. */
    private static List<ClassFile.Member> callsIn(Class<?> owner, String method, String lambdas) {
        List<ClassFile.Member> calls = new ArrayList<>();
        ClassFile.of(owner)
                .ifPresent(file -> file.code().forEach((name, code) -> {
                    for (int i = 0; i + 2 < code.length && (name.equals(method) || name.startsWith(lambdas)); i++) {
                        int instruction = code[i] & 0xFF;
                        ClassFile.Member call =
                                instruction >= ClassFile.INVOKESPECIAL && instruction <= ClassFile.INVOKEINTERFACE
                                        ? file.member(((code[i + 1] & 0xFF) << 8) | (code[i + 2] & 0xFF))
                                        : null;
                        if (call != null && call.descriptor().startsWith("(")) {
                            calls.add(call);
                        }
                    }
                }));
        return calls;
    }

    private static String nameAndDescriptor(Method method) {
        return method.getName()
                + MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                        .descriptorString();
    }
}
