package io.github.distributedsupervisor.internal.turn.classes;

import io.github.distributedsupervisor.internal.turn.classes.ChildRule.Slip;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies all rules to a class of children, in the same way for an application and for a test. */
public final class ChildRules {

    private static final List<ChildRule> ALL = Stream.concat(
                    Stream.of(new UnsavedFields(), new CopiedTypes()),
                    ServiceLoader.load(ChildRule.class, ChildRule.class.getClassLoader()).stream()
                            .map(ServiceLoader.Provider::get))
            .toList();

    private ChildRules() {}

    public static List<Slip> slipsOf(Class<?> type, boolean sleeps) {
        return ALL.stream().flatMap(rule -> rule.slipsOf(type, sleeps).stream()).toList();
    }

    /** Throws an exception that names each slip of the class with its remedy. */
    public static void require(Class<?> type, boolean sleeps) {
        List<Slip> slips = slipsOf(type, sleeps);
        if (!slips.isEmpty()) {
            throw new IllegalArgumentException(slips.stream()
                    .map(slip -> slip.problem() + " " + slip.remedy())
                    .collect(Collectors.joining("\n")));
        }
    }
}
