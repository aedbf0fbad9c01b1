package io.github.distributedsupervisor.internal.turn.classes;

import io.github.distributedsupervisor.internal.support.ClassFile;
import io.github.distributedsupervisor.internal.support.ClassFile.Use;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the fields that an entity assigns while it runs, as opposed to the code that sets up each instance. */
final class LaterAssignments {

    private static final Set<String> LIFE_CYCLE =
            Set.of("<init>", "afterPropertiesSet", "onStart", "restoreState", "onStop", "destroy");
    private static final Set<String> LIFE_CYCLE_ANNOTATIONS = Set.of("PostConstruct", "PreDestroy");

    /** A method or constructor of the entity or of a class that is nested in it. */
    private record Code(Class<?> owner, String signature, List<Use> uses) {}

    private final Class<?> entity;
    private final List<Code> all = new ArrayList<>();

    LaterAssignments(Class<?> entity) {
        this.entity = entity;
        DataTypes.withSuperclasses(entity)
                .flatMap(type -> Stream.of(type.getNestMembers())
                        .filter(each -> each == type || each.getName().startsWith(type.getName() + "$")))
                .distinct()
                .forEach(type -> ClassFile.of(type)
                        .ifPresent(file -> file.code()
                                .keySet()
                                .forEach(method -> all.add(new Code(type, method, file.uses(method))))));
    }

    boolean include(Field field) {
        return all.stream()
                .filter(code -> code.uses().stream().anyMatch(use -> assigns(use, field)))
                .anyMatch(code -> !receivesBean(code, field) && runsLater(code, new HashSet<>()));
    }

    /** Whether the code is a constructor's lambda such as {@code provider.ifAvailable(bean -> this.rates = bean)}. */
    private static boolean receivesBean(Code code, Field field) {
        return !DataTypes.isOfJdk(field.getType())
                && (code.signature().startsWith("lambda$new$")
                        || code.signature().startsWith("_init_$lambda"))
                && code.signature().contains(field.getType().descriptorString() + ")");
    }

    private boolean assigns(Use use, Field field) {
        return use.instruction() == ClassFile.PUTFIELD
                && use.member().name().equals(field.getName())
                && DataTypes.withSuperclasses(entity)
                        .filter(field.getDeclaringClass()::isAssignableFrom)
                        .anyMatch(type -> type.getName().equals(use.member().owner()));
    }

    private boolean runsLater(Code code, Set<Code> seen) {
        if (!code.owner().isAssignableFrom(entity)) {
            return true;
        }
        String name = code.signature().substring(0, code.signature().indexOf('('));
        if (LIFE_CYCLE.contains(name) || !seen.add(code)) {
            return false;
        }
        List<Code> callers = all.stream().filter(each -> calls(each, code)).toList();
        return callers.stream().anyMatch(caller -> runsLater(caller, seen))
                || Stream.of(code.owner().getDeclaredMethods())
                        .filter(method -> signatureOf(method).equals(code.signature()))
                        .anyMatch(method -> isEntry(method, !callers.isEmpty()));
    }

    private boolean calls(Code caller, Code called) {
        return caller.uses().stream()
                .map(Use::member)
                .filter(member -> called.signature().equals(member.name() + member.descriptor()))
                .anyMatch(member -> DataTypes.withSuperclasses(entity)
                        .anyMatch(type -> type.getName().equals(member.owner())));
    }

    /** Kotlin and Lombok generate setters that nothing calls, so a setter counts only as a part of an interface. */
    private boolean isEntry(Method method, boolean hasCallers) {
        if (InjectedFields.injects(method)
                || Stream.of(method.getAnnotations())
                        .anyMatch(each -> LIFE_CYCLE_ANNOTATIONS.contains(
                                each.annotationType().getSimpleName()))) {
            return false;
        }
        if (method.getName().startsWith("set") && method.getParameterCount() == 1) {
            return DataTypes.withSuperclasses(entity)
                    .flatMap(type -> Stream.of(type.getInterfaces()))
                    .flatMap(type -> Stream.of(type.getMethods()))
                    .filter(each -> !each.getDeclaringClass().getSimpleName().endsWith("Aware"))
                    .anyMatch(each -> each.getName().equals(method.getName()));
        }
        return Modifier.isPublic(method.getModifiers()) || !hasCallers;
    }

    static String signatureOf(Method method) {
        return method.getName()
                + MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                        .toMethodDescriptorString();
    }
}
