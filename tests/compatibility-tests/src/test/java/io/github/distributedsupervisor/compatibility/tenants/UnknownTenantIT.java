package io.github.distributedsupervisor.compatibility.tenants;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.spi.ContextPropagator;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.micrometer.context.ContextRegistry;
import java.util.UUID;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** An application whose Hibernate has tenants starts only if its entities get owners, or are shared. */
class UnknownTenantIT {

    @SupervisedEntity("visit")
    static class Visit extends EntityChild<String> {
        Visit() {
            super("");
        }
    }

    @SupervisedEntity(value = "price", sharedByTenants = true)
    static class Price extends EntityChild<String> {
        Price() {
            super("");
        }
    }

    @AutoConfigureTestSupervisor
    static class Application {}

    record OwnTenant(String name, @Nullable Object capture) implements ContextPropagator {
        @Override
        public Runnable restore(@Nullable Object value) {
            return () -> {};
        }
    }

    private static SessionFactory hibernate(boolean hasResolver) {
        Configuration hibernate =
                new Configuration().setProperty("hibernate.connection.url", "jdbc:h2:mem:" + UUID.randomUUID());
        if (hasResolver) {
            hibernate.setProperty("hibernate.tenant_identifier_resolver", TenantsIT.Tenant.class.getName());
        }
        return hibernate.buildSessionFactory();
    }

    private static ApplicationContextRunner runner(Class<? extends Child> entity, boolean hasResolver) {
        return new ApplicationContextRunner()
                .withUserConfiguration(Application.class)
                .withBean(SessionFactory.class, () -> hibernate(hasResolver))
                .withBean(DistributedSupervisorCustomizer.class, () -> builder -> builder.childType(entity));
    }

    private static void register(String key) {
        ContextRegistry.getInstance().registerThreadLocalAccessor(key, new ThreadLocal<>());
    }

    private static void assertStarts(ApplicationContextRunner runner) {
        runner.run(context -> assertThat(context).hasNotFailed());
    }

    private static void assertRefused(ApplicationContextRunner runner, String keys) {
        runner.run(context -> assertThat(context)
                .getFailure()
                .hasStackTraceContaining("those that travel are " + keys)
                .hasStackTraceContaining("the entities [visit]"));
    }

    private static void assertAsks(ApplicationContextRunner runner) {
        runner.run(context -> assertThat(context).getFailure().hasStackTraceContaining("tenant-key=clinic"));
    }

    @AfterEach
    void leave() {
        ContextRegistry.getInstance().removeThreadLocalAccessor("clinic");
    }

    @Test
    void anApplicationWithoutAnAccessorIsRefused() {
        assertRefused(runner(Visit.class, true), "[]");
    }

    @Test
    void anUnusualKeyMustBeNamed() {
        register("clinic");

        assertAsks(runner(Visit.class, true));
        assertRefused(
                runner(Visit.class, true).withPropertyValues("distributed-supervisor.tenant-key=none"), "[clinic]");
        assertStarts(runner(Visit.class, true).withPropertyValues("distributed-supervisor.tenant-key=clinic"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"clinic", "all"})
    void theTenantMustTravel(String excepted) {
        register("clinic");

        ApplicationContextRunner runner =
                runner(Visit.class, true).withPropertyValues("distributed-supervisor.propagate-except=" + excepted);

        assertRefused(runner, "[]");
        runner.withPropertyValues("distributed-supervisor.tenant-key=clinic")
                .run(context ->
                        assertThat(context).getFailure().hasStackTraceContaining("keeps that value with the caller"));
    }

    @Test
    void aCustomizerMayCarryTheTenantButDerivingNamesNone() {
        register("clinic");
        DistributedSupervisorCustomizer derives = builder -> builder.deriveContext("clinic", (type, id) -> id);
        DistributedSupervisorCustomizer carries = builder -> builder.propagate(new OwnTenant("tenant", null));

        ApplicationContextRunner deriving =
                runner(Visit.class, true).withBean("own", DistributedSupervisorCustomizer.class, () -> derives);

        assertAsks(deriving);
        assertRefused(deriving.withPropertyValues("distributed-supervisor.tenant-key=none"), "[clinic]");
        assertStarts(deriving.withPropertyValues("distributed-supervisor.tenant-key=clinic"));
        assertStarts(runner(Visit.class, true).withBean("own", DistributedSupervisorCustomizer.class, () -> carries));
    }

    @Test
    void sharedEntitiesAndAHibernateWithoutTenantsNeedNone() {
        assertStarts(runner(Price.class, true));
        assertStarts(runner(Visit.class, false));
    }
}
