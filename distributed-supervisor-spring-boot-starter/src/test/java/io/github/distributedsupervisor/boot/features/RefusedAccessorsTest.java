package io.github.distributedsupervisor.boot.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.features.RegisteredAccessorsTest.Application;
import io.github.distributedsupervisor.boot.features.RegisteredAccessorsTest.Cart;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ThreadLocalAccessor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/** An accessor whose tenant would not protect the entities fails the start. */
class RefusedAccessorsTest {

    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();
    private static final ApplicationContextRunner RUNNER =
            new ApplicationContextRunner().withUserConfiguration(Application.class);

    static class OfTheManual {

        @Bean
        ThreadLocalAccessor<String> tenant() {
            return new ThreadLocalAccessor<>() {
                @Override
                public Object key() {
                    return "tenant";
                }

                @Override
                public String getValue() {
                    return TENANT.get();
                }

                @Override
                public void setValue(String id) {
                    TENANT.set(id);
                }

                @Override
                public void setValue() {
                    TENANT.remove();
                }
            };
        }
    }

    static class NeverClears implements ThreadLocalAccessor<String> {

        @Override
        public Object key() {
            return "tenant";
        }

        @Override
        public String getValue() {
            return TENANT.get();
        }

        @Override
        public void setValue(String id) {
            TENANT.set(id);
        }
    }

    static class NeedsSupervisor {

        @Bean
        ThreadLocalAccessor<String> holder(DistributedSupervisor supervisor) {
            assertThat(supervisor).isNotNull();
            return new OfTheManual().tenant();
        }
    }

    @AfterEach
    void leave() {
        ContextRegistry.getInstance().removeThreadLocalAccessor("tenant");
        TENANT.remove();
    }

    private static Cart cartOf(ApplicationContext context) {
        return context.getBean(DistributedSupervisor.class).entity(Cart.class, "1");
    }

    private static void assertCartHasAnOwner(ApplicationContext context) {
        TENANT.set("acme");
        cartOf(context).tenant();

        TENANT.set("globex");
        cartOf(context).tenant();
        assertThat(context.getBean(DistributedSupervisor.class).children()).hasSize(1);

        TENANT.remove();
        assertThat(context.getBean(DistributedSupervisor.class).children()).hasSize(2);
        assertThatThrownBy(cartOf(context)::tenant).isInstanceOf(OtherTenantException.class);
    }

    private static void assertMethodIsMissed(AssertableApplicationContext context) {
        assertThat(context).getFailure().hasStackTraceContaining("setValue() without parameters");
    }

    @Test
    void theExampleOfTheManualNamesTheTenant() {
        RUNNER.withUserConfiguration(OfTheManual.class).run(RefusedAccessorsTest::assertCartHasAnOwner);
    }

    @ParameterizedTest
    @ValueSource(strings = {"propagate=", "propagate=tenant", "tenant-key=tenant"})
    void aBeanMustBeAbleToRemoveItsValue(String property) {
        RUNNER.withBean(NeverClears.class)
                .withPropertyValues("distributed-supervisor." + property)
                .run(RefusedAccessorsTest::assertMethodIsMissed);
    }

    @Test
    void aRegisteredOneMustBeAbleToRemoveItsValue() {
        ContextRegistry.getInstance().registerThreadLocalAccessor(new NeverClears());

        RUNNER.run(RefusedAccessorsTest::assertMethodIsMissed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tenant", "all"})
    void oneThatStaysBehindNeedNotRemoveItsValue(String excepted) {
        RUNNER.withBean(NeverClears.class)
                .withPropertyValues("distributed-supervisor.propagate-except=" + excepted)
                .run(context -> {
                    TENANT.set("acme");
                    assertThat(cartOf(context).tenant()).isEqualTo("null");
                });
    }

    @Test
    void aTenantWhoseAccessorNeedsTheSupervisorMustBeNamed() {
        ApplicationContextRunner runner = RUNNER.withUserConfiguration(NeedsSupervisor.class);

        runner.run(context -> assertThat(context).getFailure().hasStackTraceContaining("its key was unknown"));
        runner.withPropertyValues("distributed-supervisor.tenant-key=tenant")
                .run(RefusedAccessorsTest::assertCartHasAnOwner);
    }
}
