package io.github.distributedsupervisor.boot.mistakes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;

@ExtendWith(OutputCaptureExtension.class)
class EntityChecksTest {

    @EnableCaching
    @AutoConfigureTestSupervisor
    @Import({ConcurrentMapCacheManager.class, Entities.Settings.class})
    static class Application {}

    static ApplicationContextRunner with(Class<?>... children) {
        ApplicationContextRunner runner = new ApplicationContextRunner().withUserConfiguration(Application.class);
        for (Class<?> child : children) {
            runner = runner.withInitializer(context -> ((GenericApplicationContext) context)
                    .registerBean(child, definition -> definition.setScope("prototype")));
        }
        return runner;
    }

    private static int call(ApplicationContext context, String type, String id) {
        return context.getBean(DistributedSupervisor.class)
                .entity(type, id, IntSupplier.class)
                .getAsInt();
    }

    @Test
    void aRequestKeyInsideAnArgumentIsRefused() {

        with(Entities.Commanded.class)
                .run(context ->
                        assertThat(context).getFailure().hasMessageContaining(Entities.Command.class.getName()));
    }

    @Test
    void aChangeInOnStopIsReported(CapturedOutput log) {
        with(Entities.Flushing.class).run(context -> {
            Stream.of("keeps", "keeps", "clears", "clears").forEach(id -> call(context, "flushing", id));

            assertThat(log).containsOnlyOnce("its state in onStop").contains("'flushing:clears' has changed");
        });
    }

    @Test
    void aPrincipalThatStaysBehindIsNamed(CapturedOutput log) {
        with(Entities.AsksForUser.class).run(context -> {
            withUser("ann", () -> assertThat(call(context, "asking", "a")).isOne());
            assertThat(log).doesNotContain("not the principal");

            withUser(
                    Thread.currentThread(),
                    () -> assertThat(call(context, "asking", "a") + call(context, "asking", "b"))
                            .isEqualTo(2));
            assertThat(log).containsOnlyOnce("not the principal");
        });
    }

    private static void withUser(Object principal, Runnable work) {
        SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken(principal, "", "USER"));
        try {
            work.run();
        } finally {
            SecurityContextHolder.clearContext();
        }
    }

    @Test
    void correctEntitiesRun() {
        with(Entities.Careful.class, Entities.Keyed.class, Entities.Configured.class, Entities.Timed.class)
                .run(context -> {
                    assertThat(call(context, "careful", "a")).isOne();
                    assertThat(Stream.of("a", "bcd", "a").map(id -> call(context, "keyed", id)))
                            .containsExactly(1, 3, 1);
                    DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
                    assertThat(Stream.of("a", "bcd")
                                    .map(id -> supervisor.entity(Entities.Prices.class, id))
                                    .flatMap(each -> Stream.of(each.price("apple"), each.price("pear"))))
                            .containsExactly(5, 4, 15, 12);
                });
    }

    @Test
    void theCallerLearnsThatTheStateWasUsedTooEarly() {
        with(Entities.Early.class)
                .run(context -> assertThatThrownBy(() -> call(context, "early", "a"))
                        .hasMessageContainingAll("state()", "onStart"));
    }

    @Test
    void aCacheWithoutAKeyIsRefused() {
        with(Entities.Cached.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContaining("[composed, grouped, ofClass, ofInterface, plain, put] of the entity"));
    }

    @ParameterizedTest
    @CsvSource({
        "expireAfter, 6M, ambiguous",
        "passivateAfter, 1M, ambiguous",
        "expireAfter, P6M, not valid",
        "expireAfter, 6mo, not valid",
        "expireAfter, 6, no unit"
    })
    void anUnclearTimeIsRefused(String attribute, String time, String reason) {
        with(Entities.Timed.class)
                .withPropertyValues(attribute + "=" + time)
                .run(context -> assertThat(context).getFailure().hasMessageContainingAll(attribute, reason));
    }
}
