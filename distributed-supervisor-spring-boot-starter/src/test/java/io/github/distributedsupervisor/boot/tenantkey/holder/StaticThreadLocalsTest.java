package io.github.distributedsupervisor.boot.tenantkey.holder;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.internal.bridge.CarriedContext;
import io.github.distributedsupervisor.internal.bridge.CarriedContext.Role;
import io.github.distributedsupervisor.internal.bridge.Tenancy;
import io.github.distributedsupervisor.spi.ContextPropagator;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.micrometer.context.ThreadLocalAccessor;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/** What becomes of the static ThreadLocals of an application with entities. */
class StaticThreadLocalsTest {

    private static final String PREFIX = "distributed-supervisor.";
    private static final String CURRENT = TenantContext.class.getName() + ".CURRENT";
    private static final String USER = TenantContext.class.getName() + ".Request.USER";
    private static final String USER_STAYS = PREFIX + "propagate-except=" + USER;

    /** A test's own field is not asked for. */
    private static final ThreadLocal<String> WITH_DEFAULT = ThreadLocal.withInitial(() -> "public");

    interface Report {
        String invoices();

        void logIn(long user);

        int count();
    }

    @SupervisedEntity("report")
    static class ReportEntity extends EntityChild<Integer> implements Report {

        ReportEntity() {
            super(0);
        }

        @Override
        public String invoices() {
            return new Invoices().visible();
        }

        @Override
        public void logIn(long user) {
            TenantContext.Request.USER.set(user);
        }

        @Override
        public int count() {
            setState(state() + 1);
            return state();
        }
    }

    /** Goes through the methods of the holder, whose {@code clear} removes the user too. */
    static class TenantAccessor implements ThreadLocalAccessor<String> {

        @Override
        public Object key() {
            return "tenant";
        }

        @Override
        public @Nullable String getValue() {
            return TenantContext.get();
        }

        @Override
        public void setValue(String tenant) {
            TenantContext.set(tenant);
        }

        @Override
        public void setValue() {
            TenantContext.clear();
        }
    }

    static class WithUserAccessor {

        @Bean
        ThreadLocalAccessor<Long> user() {
            return new ThreadLocalAccessor<>() {
                @Override
                public Object key() {
                    return "user";
                }

                @Override
                public Long getValue() {
                    return TenantContext.Request.USER.get();
                }

                @Override
                public void setValue(Long id) {
                    TenantContext.Request.USER.set(id);
                }

                @Override
                public void setValue() {
                    TenantContext.Request.USER.remove();
                }
            };
        }
    }

    /** Does nothing for a sender without a value. */
    static class UserPropagator implements ContextPropagator {

        @Override
        public String name() {
            return "user";
        }

        @Override
        public @Nullable Object capture() {
            return TenantContext.Request.USER.get();
        }

        @Override
        public Runnable restore(@Nullable Object value) {
            if (value == null) {
                return () -> {};
            }
            TenantContext.Request.USER.set((Long) value);
            return TenantContext.Request.USER::remove;
        }
    }

    @AutoConfigurationPackage
    @AutoConfigureTestSupervisor
    static class Application {}

    private static final ApplicationContextRunner RUNNER =
            new ApplicationContextRunner().withUserConfiguration(Application.class);

    private static Report reportOf(ApplicationContext context) {
        return context.getBean(DistributedSupervisor.class).entity(Report.class, "1");
    }

    private static void assertSeesWhatABeanSees(ApplicationContext context) {
        TenantContext.set("acme");
        TenantContext.Request.USER.set(7L);

        assertThat(reportOf(context).invoices())
                .isEqualTo(new Invoices().visible())
                .isEqualTo("[acme 1001] for 7");
    }

    @AfterEach
    void leave() {
        TenantContext.clear();
        WITH_DEFAULT.remove();
    }

    @Test
    void theRefusalHasALineForEachAnswer() {
        RUNNER.withPropertyValues(USER_STAYS)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining(PREFIX + "tenant-key=" + CURRENT)
                        .hasStackTraceContaining(PREFIX + "propagate=" + CURRENT)
                        .hasStackTraceContaining(USER_STAYS + "," + CURRENT));
    }

    @Test
    void theLinesAreEnoughWithoutMicrometer() {
        RUNNER.withClassLoader(new FilteredClassLoader("io.micrometer.context"))
                .withPropertyValues(PREFIX + "tenant-key=" + CURRENT, PREFIX + "propagate=" + USER)
                .run(context -> {
                    assertSeesWhatABeanSees(context);
                    assertThat(reportOf(context).count()).isEqualTo(1);

                    TenantContext.set("globex");
                    assertThat(reportOf(context).count()).isEqualTo(1);

                    TenantContext.set("acme");
                    assertThat(reportOf(context).count()).isEqualTo(2);
                });
    }

    @Test
    void fieldsMayTravelWithoutBeingTheTenant() {
        String binaryName = TenantContext.Request.class.getName() + ".USER";

        RUNNER.withPropertyValues(PREFIX + "propagate=" + CURRENT + "," + binaryName)
                .run(context -> {
                    assertSeesWhatABeanSees(context);
                    TenantContext.set("globex");
                    assertThat(reportOf(context).invoices()).isEqualTo("[globex 1001] for 7");
                });
    }

    @Test
    void aFieldThatStaysNeitherArrivesNorIsLeftOnAThread() {
        RUNNER.withPropertyValues(PREFIX + "tenant-key=" + CURRENT, USER_STAYS).run(context -> {
            TenantContext.set("acme");
            TenantContext.Request.USER.set(7L);
            for (int i = 0; i < 5; i++) {
                reportOf(context).logIn(8);
                assertThat(reportOf(context).invoices()).isEqualTo("[acme 1001]");
            }
            assertThat(TenantContext.Request.USER.get()).isEqualTo(7);
        });
    }

    @Test
    void allMayStay() {
        RUNNER.withPropertyValues(PREFIX + "propagate-except=all")
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void theFieldsOfAccessorsNeedNoSetting() {
        RUNNER.withBean(TenantAccessor.class)
                .withUserConfiguration(WithUserAccessor.class)
                .run(context -> {
                    assertThat(context).hasNotFailed();
                    assertSeesWhatABeanSees(context);
                });
    }

    @Test
    void theFieldOfAPropagatorNeedsNoSetting() {
        DistributedSupervisorCustomizer customizer = builder -> builder.propagate(new UserPropagator());

        RUNNER.withBean(DistributedSupervisorCustomizer.class, () -> customizer)
                .withPropertyValues(PREFIX + "tenant-key=" + CURRENT)
                .run(StaticThreadLocalsTest::assertSeesWhatABeanSees);
    }

    @Test
    void anAccessorThatOnlyRemovesAFieldDoesNotCarryIt() {
        RUNNER.withBean(TenantAccessor.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining(PREFIX + "propagate=" + USER)
                        .hasMessageNotContainingAny(CURRENT, "tenant-key"));
        RUNNER.withBean(TenantAccessor.class)
                .withPropertyValues(PREFIX + "propagate=" + USER)
                .run(StaticThreadLocalsTest::assertSeesWhatABeanSees);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tenant-key", "propagate", "propagate-except"})
    void theFieldOfAnAccessorIsNamedByItsKey(String property) {
        RUNNER.withBean(TenantAccessor.class)
                .withPropertyValues(PREFIX + property + "=" + CURRENT)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("to the context 'tenant'"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"tenant-key", "propagate", "propagate-except"})
    void aMisspelledFieldIsRefused(String property) {
        RUNNER.withPropertyValues(PREFIX + property + "=" + CURRENT + "S")
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("'" + CURRENT + "S', which"));
    }

    @Test
    void anInitialValueIsNoTenant() {
        String field = StaticThreadLocalsTest.class.getName() + ".WITH_DEFAULT";
        AtomicReference<DistributedSupervisorBuilder> built = new AtomicReference<>();

        RUNNER.withBean(DistributedSupervisorCustomizer.class, () -> built::set)
                .withPropertyValues(PREFIX + "tenant-key=" + field, USER_STAYS + "," + CURRENT)
                .run(context -> {
                    CarriedContext tenant = Tenancy.of(built.get()).contexts().stream()
                            .filter(each -> each.role() == Role.TENANT)
                            .findFirst()
                            .orElseThrow();
                    assertThat(tenant.capture()).isNull();
                    WITH_DEFAULT.set("acme");
                    assertThat(tenant.capture()).isEqualTo("acme");
                });
    }
}
