package io.github.distributedsupervisor.boot.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.internal.context.SecurityPropagator;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.BeanUtils;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.util.ClassUtils;

/** With {@code MODE_INHERITABLETHREADLOCAL}, the threads that a child starts see the same users as in plain Spring. */
class InheritedUserTest {

    /** Created directly, because the mode of the holder is global. */
    private static final SecurityContextHolderStrategy STRATEGY =
            (SecurityContextHolderStrategy) BeanUtils.instantiateClass(ClassUtils.resolveClassName(
                    "org.springframework.security.core.context.InheritableThreadLocalSecurityContextHolderStrategy",
                    null));

    static Stream<Named<Supplier<Runnable>>> work() {
        return Stream.of(
                Named.of("plain Spring", () -> STRATEGY::clearContext),
                Named.of("work without a user", () -> new SecurityPropagator(() -> STRATEGY).restore(null)));
    }

    @ParameterizedTest
    @MethodSource("work")
    void aUserThatOneThreadSetsReachesNoOther(Supplier<Runnable> enter) throws Exception {
        Runnable leave = enter.get();
        try {
            assertThat(onNewThread(() -> logIn("ann"))).isEqualTo("ann");

            assertThat(onNewThread(InheritedUserTest::user)).isEqualTo("nobody");
            assertThat(user()).isEqualTo("nobody");
        } finally {
            leave.run();
        }
    }

    @ParameterizedTest
    @MethodSource("work")
    void aNewThreadInheritsTheUserThatItsParentHasSet(Supplier<Runnable> enter) throws Exception {
        Runnable leave = enter.get();
        try {
            logIn("system");

            assertThat(onNewThread(InheritedUserTest::user)).isEqualTo("system");
        } finally {
            leave.run();
        }
    }

    @ParameterizedTest
    @MethodSource("work")
    void aThreadOfAThreadInheritsItsUser(Supplier<Runnable> enter) throws Exception {
        Runnable leave = enter.get();
        try {
            assertThat(onNewThread(() -> logIn("ann") + " " + onNewThread(InheritedUserTest::user)))
                    .isEqualTo("ann ann");
        } finally {
            leave.run();
        }
    }

    private static String logIn(String name) {
        STRATEGY.getContext().setAuthentication(new TestingAuthenticationToken(name, ""));
        return user();
    }

    private static String user() {
        Authentication user = STRATEGY.getContext().getAuthentication();
        return user == null ? "nobody" : user.getName();
    }

    private static String onNewThread(Callable<String> work) throws Exception {
        FutureTask<String> task = new FutureTask<>(work);
        new Thread(task).start();
        return task.get();
    }
}
