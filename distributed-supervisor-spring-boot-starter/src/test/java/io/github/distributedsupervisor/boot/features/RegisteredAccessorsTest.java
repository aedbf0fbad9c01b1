package io.github.distributedsupervisor.boot.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.micrometer.context.ContextRegistry;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;

/** The accessors that are in Micrometer's registry, and are no beans. */
class RegisteredAccessorsTest {

    private static final ContextRegistry REGISTRY = ContextRegistry.getInstance();
    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    interface Cart {
        String tenant();

        String user();
    }

    @SupervisedEntity("cart")
    static class CartEntity extends EntityChild<String> implements Cart {

        CartEntity() {
            super("");
        }

        @Override
        public String tenant() {
            return String.valueOf(TENANT.get());
        }

        @Override
        public String user() {
            return String.valueOf(SecurityContextHolder.getContext().getAuthentication());
        }
    }

    @AutoConfigureTestSupervisor
    static class Application {

        @Bean
        @Scope("prototype")
        CartEntity cart() {
            return new CartEntity();
        }
    }

    static class RegistersLate {

        RegistersLate(DistributedSupervisor supervisor) {
            assertThat(supervisor).isNotNull();
            register();
        }
    }

    private static final ApplicationContextRunner RUNNER =
            new ApplicationContextRunner().withUserConfiguration(Application.class);
    private static final ApplicationContextRunner LATE = RUNNER.withBean(RegistersLate.class);

    private static void register() {
        REGISTRY.registerThreadLocalAccessor("tenant", TENANT);
    }

    private static Cart cartOf(ApplicationContext context) {
        return context.getBean(DistributedSupervisor.class).entity(Cart.class, "1");
    }

    private static void assertCartBelongsToItsTenant(ApplicationContext context) {
        TENANT.set("acme");
        assertThat(cartOf(context).tenant()).isEqualTo("acme");

        TENANT.set("globex");
        assertThat(cartOf(context).tenant()).isEqualTo("globex");
        assertThat(context.getBean(DistributedSupervisor.class).children()).hasSize(1);

        TENANT.remove();
        assertThatThrownBy(cartOf(context)::tenant).isInstanceOf(OtherTenantException.class);
    }

    @AfterEach
    void leave() {
        List.of("tenant", "login").forEach(REGISTRY::removeThreadLocalAccessor);
        TENANT.remove();
        SecurityContextHolder.clearContext();
    }

    @Test
    void oneThatPrecedesTheSupervisorNamesTheTenant() {
        register();

        RUNNER.run(RegisteredAccessorsTest::assertCartBelongsToItsTenant);
    }

    @Test
    void oneThatFollowsTheSupervisorFailsTheStart() {
        LATE.run(context -> assertThat(context).getFailure().hasStackTraceContaining("'tenant' was added"));
    }

    @Test
    void oneThatFollowsTheSupervisorMayBeListed() {
        LATE.withPropertyValues("distributed-supervisor.propagate=tenant")
                .run(RegisteredAccessorsTest::assertCartBelongsToItsTenant);
    }

    @Test
    void oneThatFollowsTheSupervisorMayBeExcepted() {
        LATE.withPropertyValues("distributed-supervisor.propagate-except=tenant")
                .run(context -> {
                    TENANT.set("acme");
                    cartOf(context).tenant();
                    TENANT.set("globex");
                    assertThat(cartOf(context).tenant()).isNotEqualTo("acme");
                });
    }

    @Test
    void oneThatFollowsTheStartFailsOnlyTheCallsThatHaveItsValue() {
        RUNNER.run(context -> {
            register();
            assertThat(cartOf(context).tenant()).isEqualTo("null");

            TENANT.set("acme");
            assertThatThrownBy(cartOf(context)::tenant)
                    .isInstanceOf(InvalidMessageException.class)
                    .hasMessageContainingAll("'tenant' was added", "as a bean");
        });
    }

    @Test
    void anApplicationKeepsItsOwnAmongThoseOfOtherApplications() {
        REGISTRY.registerThreadLocalAccessor("tenant", new ThreadLocal<>());

        LATE.run(context -> {
            REGISTRY.registerThreadLocalAccessor("tenant", new ThreadLocal<>());
            assertCartBelongsToItsTenant(context);
        });
    }

    @Test
    void oneForTheSecurityContextDoesNotClearTheUser() {
        REGISTRY.registerThreadLocalAccessor(
                "login",
                SecurityContextHolder::getContext,
                SecurityContextHolder::setContext,
                SecurityContextHolder::clearContext);

        RUNNER.withPropertyValues("distributed-supervisor.tenant-key=none").run(context -> {
            SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("ann", "hunter2"));

            assertThat(cartOf(context).user()).contains("ann");
        });
    }
}
