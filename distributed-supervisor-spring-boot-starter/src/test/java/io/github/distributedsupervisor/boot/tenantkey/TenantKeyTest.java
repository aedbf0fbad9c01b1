package io.github.distributedsupervisor.boot.tenantkey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.internal.bridge.CarriedContext;
import io.github.distributedsupervisor.internal.bridge.CarriedContext.Role;
import io.github.distributedsupervisor.internal.bridge.Tenancy;
import io.github.distributedsupervisor.spi.ContextPropagator;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ThreadLocalAccessor;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ContextConsumer;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** Which accessor or propagator is the tenant. */
class TenantKeyTest {

    private static final String KEY = "distributed-supervisor.tenant-key=";
    private static final ThreadLocal<String> ORG = new ThreadLocal<>();

    interface Note {
        void write(String text);

        String read();
    }

    @SupervisedEntity("note")
    static class NoteEntity extends EntityChild<String> implements Note {

        NoteEntity() {
            super("");
        }

        @Override
        public void write(String text) {
            setState(text + " of " + ORG.get());
        }

        @Override
        public String read() {
            return state();
        }
    }

    @SupervisedEntity(value = "price", sharedByTenants = true)
    static class SharedEntity extends NoteEntity {}

    @SupervisedEntity("note")
    public static class CachedById extends NoteEntity {

        public String cacheKey() {
            return id();
        }

        @Override
        @Cacheable(cacheNames = "notes", key = "target.cacheKey()")
        public String read() {
            return state();
        }
    }

    @SupervisedEntity("note")
    public static class CachedByName extends CachedById {

        @Override
        public String cacheKey() {
            return context().nameWithTenant();
        }
    }

    @SupervisedEntity(value = "note", sharedByTenants = true)
    public static class SharedAndCachedById extends CachedById {}

    @EnableCaching(proxyTargetClass = true)
    static class Caching {}

    record Paid(String invoice) {}

    static class KeyedListener {
        @DurableEventListener(value = "mail", key = "#event.invoice")
        void on(Paid event) {}
    }

    static class PlainListener {
        @DurableEventListener("mail")
        void on(Paid event) {}
    }

    record Own(String name) implements ContextPropagator {

        @Override
        public @Nullable Object capture() {
            return ORG.get();
        }

        @Override
        public Runnable restore(@Nullable Object value) {
            String before = ORG.get();
            ORG.set((String) value);
            return () -> ORG.set(before);
        }
    }

    @AutoConfigureTestSupervisor
    static class Application {}

    private final AtomicReference<DistributedSupervisorBuilder> built = new AtomicReference<>();
    private final ApplicationContextRunner empty =
            customized(new ApplicationContextRunner().withUserConfiguration(Application.class), "built", built::set);
    private final ApplicationContextRunner notes = withEntity(NoteEntity.class);

    private ApplicationContextRunner withEntity(Class<? extends Child> type) {
        return customized(empty, "entity", builder -> builder.childType(type));
    }

    private ApplicationContextRunner withPrototype(Class<? extends Child> type) {
        return empty.withInitializer(context -> ((GenericApplicationContext) context)
                .registerBean(type, definition -> definition.setScope("prototype")));
    }

    private static ApplicationContextRunner customized(
            ApplicationContextRunner runner, String bean, DistributedSupervisorCustomizer customizer) {
        return runner.withBean(bean, DistributedSupervisorCustomizer.class, () -> customizer);
    }

    private static ApplicationContextRunner withAccessor(ApplicationContextRunner runner, String key) {
        return withAccessor(runner, key, ORG::get, ORG::remove);
    }

    private static ApplicationContextRunner withAccessor(
            ApplicationContextRunner runner, String key, Supplier<String> getter, Runnable remover) {
        ThreadLocalAccessor<?> accessor = new ContextRegistry()
                .registerThreadLocalAccessor(key, getter, ORG::set, remover)
                .getThreadLocalAccessors()
                .get(0);
        return runner.withBean(key, ThreadLocalAccessor.class, () -> accessor);
    }

    private CarriedContext contextOf(String name) {
        return Tenancy.of(built.get()).contexts().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static void assertAsks(ApplicationContextRunner runner, String... keys) {
        runner.run(context -> Stream.concat(Stream.of(keys), Stream.of("none"))
                .forEach(key -> assertThat(context).getFailure().hasStackTraceContaining(KEY + key)));
    }

    private static Note noteOf(ApplicationContext context) {
        return context.getBean(DistributedSupervisor.class).entity(Note.class, "7");
    }

    private static void assertIsolates(ApplicationContextRunner runner) {
        runner.run(context -> {
            ORG.set("acme");
            noteOf(context).write("secret");

            ORG.set("globex");
            assertThat(noteOf(context).read()).isEmpty();
            noteOf(context).write("own");
            assertThat(noteOf(context).read()).isEqualTo("own of globex");

            ORG.set("acme");
            assertThat(noteOf(context).read()).isEqualTo("secret of acme");
        });
    }

    @AfterEach
    void leave() {
        ORG.remove();
        WRAPPED.remove();
    }

    @ParameterizedTest
    @ValueSource(strings = {"tenant", "tenantId"})
    void theUsualKeysNeedNoSetting(String key) {
        assertIsolates(withAccessor(notes, key));
        assertIsolates(customized(notes, "own", builder -> builder.propagate(new Own(key))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"orgId", "TENANT_ID"})
    void anyOtherKeyIsAskedFor(String key) {
        assertAsks(withAccessor(notes, key), key);
        assertIsolates(withAccessor(notes, key).withPropertyValues(KEY + key));
    }

    @Test
    void aCacheKeyNeedsTheTenantOnlyInATenantsEntity() {
        withAccessor(withPrototype(CachedById.class), "tenant")
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("lack its tenant"));
        withAccessor(withPrototype(SharedAndCachedById.class), "tenant")
                .run(context -> assertThat(context).hasNotFailed());
        withPrototype(CachedById.class).run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void tenantsWithTheSameIdHaveTheirOwnCacheEntries() {
        ConcurrentMapCacheManager caches = new ConcurrentMapCacheManager();
        withAccessor(withPrototype(CachedByName.class), "tenant")
                .withUserConfiguration(Caching.class)
                .withBean(CacheManager.class, () -> caches)
                .run(context -> {
                    ORG.set("acme");
                    noteOf(context).write("secret");
                    assertThat(noteOf(context).read()).isEqualTo("secret of acme");

                    ORG.set("globex");
                    assertThat(noteOf(context).read()).isEmpty();
                    assertThat(caches.getCache("notes").get(EntityName.ofTenant("acme", "note:7"), String.class))
                            .isEqualTo("secret of acme");
                });
    }

    @Test
    void aPropagatorOfACustomizerIsAskedForAlsoWithoutMicrometer() {
        ApplicationContextRunner runner = customized(notes, "own", builder -> builder.propagate(new Own("orgId")));

        assertAsks(runner, "orgId");
        assertIsolates(runner.withPropertyValues(KEY + "orgId"));
        assertIsolates(runner.withPropertyValues(KEY + "orgId")
                .withClassLoader(new FilteredClassLoader("io.micrometer.context")));
    }

    @Test
    void listingOrDerivingAContextIsNoAnswer() {
        ApplicationContextRunner runner = withAccessor(notes, "orgId");

        assertAsks(runner.withPropertyValues("distributed-supervisor.propagate=orgId"), "orgId");
        assertAsks(customized(runner, "own", builder -> builder.deriveContext("orgId", (type, id) -> id)), "orgId");
    }

    @Test
    void bothUsualKeysAreAskedFor() {
        ApplicationContextRunner runner = withAccessor(withAccessor(notes, "tenantId"), "tenant", () -> "x", () -> {});

        assertAsks(runner, "tenant", "tenantId");
        assertIsolates(withAccessor(withAccessor(notes, "tenantId"), "tenant").withPropertyValues(KEY + "tenantId"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"orgId", "tenant"})
    void withNoneTheValueTravelsAndAllShareAnEntity(String key) {
        Stream.of(withAccessor(notes, key), customized(notes, "own", builder -> builder.propagate(new Own(key))))
                .forEach(runner -> runner.withPropertyValues(KEY + "none").run(context -> {
                    ORG.set("north");
                    noteOf(context).write("text");
                    ORG.set("south");

                    assertThat(noteOf(context).read()).isEqualTo("text of north");
                    assertThat(contextOf(key).role()).isIn(Role.NONE, Role.CALLER);
                }));
    }

    @Test
    void anAccessorThatStaysIsNotAskedFor() {
        ApplicationContextRunner runner =
                withAccessor(notes, "orgId").withPropertyValues("distributed-supervisor.propagate-except=orgId");

        runner.run(context -> assertThat(context).hasNotFailed());
        runner.withPropertyValues(KEY + "orgId")
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("keeps that value"));
    }

    @Test
    void sharedEntitiesAndListenersWithKeysAreAskedToo() {
        for (ApplicationContextRunner runner :
                List.of(withEntity(SharedEntity.class), empty.withBean(KeyedListener.class))) {
            assertAsks(withAccessor(runner, "orgId"), "orgId");
            withAccessor(runner, "orgId").withPropertyValues(KEY + "orgId").run(context -> {
                assertThat(context).hasNotFailed();
                assertThat(contextOf("orgId").role()).isEqualTo(Role.TENANT);
            });
        }
    }

    interface Printer {
        void print(@RequestKey String key);
    }

    @SupervisedChild("printer")
    static class PrinterWorker extends EntityChild<String> implements Printer {

        PrinterWorker() {
            super("");
        }

        @Override
        public void print(String key) {}
    }

    @Test
    void aWorkerWithARequestKeyIsAskedToo() {
        assertAsks(withAccessor(withEntity(PrinterWorker.class), "orgId"), "orgId");
    }

    @Test
    void aNameIsRefusedWhileTheQuestionIsOpen() {
        ApplicationContextRunner open = withAccessor(empty, "orgId").withBean(PlainListener.class);
        ContextConsumer<AssertableApplicationContext> cancels = context -> {
            ORG.set("acme");
            context.getBean(DistributedSupervisor.class).events().cancel("1001");
        };

        assertThatThrownBy(() -> open.run(cancels)).hasMessageContaining("tenant-key");
        open.withPropertyValues(KEY + "none").run(cancels);
    }

    @Test
    void inAnyOtherApplicationTheQuestionStaysOpen() {
        customized(withAccessor(empty, "orgId"), "own", builder -> builder.propagate(new Own("region")))
                .withBean(PlainListener.class)
                .run(context -> {
                    assertThat(context).hasNotFailed();
                    assertThat(contextOf("orgId").role()).isEqualTo(Role.UNDECIDED);
                    assertThat(contextOf("orgId").identifiesCaller()).isFalse();
                    assertThat(contextOf("region").role()).isEqualTo(Role.UNDECIDED);
                    assertThat(contextOf("region").identifiesCaller()).isTrue();
                    assertThat(contextOf("mdc").role()).isEqualTo(Role.NONE);
                });
    }

    @Test
    void theDefaultsOfAnAccessorAreNoTenant() {
        ApplicationContextRunner runner =
                withAccessor(notes, "tenant", () -> Objects.requireNonNullElse(ORG.get(), "public"), () -> ORG.set(""));

        runner.run(context -> {
            assertThat(contextOf("tenant").capture()).isNull();
            ORG.set("");
            assertThat(contextOf("tenant").capture()).isNull();
        });
        assertIsolates(runner);
    }

    @Test
    void anEntityIsAssignedOnlyToAValueThatAThreadOfATenantHas() {
        notes.withPropertyValues(KEY + TenantKeyTest.class.getName() + ".ORG").run(context -> {
            var operations = context.getBean(DistributedSupervisor.class).operations();

            assertThatThrownBy(() -> operations.assignTenant("note:7", 7L))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("must be a java.lang.String");
            assertThat(operations.assignTenant("note:7", "7")).isFalse();
        });
    }

    record OrgId(String id) {}

    record Org(String id, String name) {}

    private static final ThreadLocal<OrgId> WRAPPED = new ThreadLocal<>();
    private static final ThreadLocal<Org> WHOLE = new ThreadLocal<>();

    static class WholeAccessor implements ThreadLocalAccessor<Org> {

        @Override
        public Object key() {
            return "tenant";
        }

        @Override
        public Org getValue() {
            return WHOLE.get();
        }

        @Override
        public void setValue(Org org) {
            WHOLE.set(org);
        }

        @Override
        public void setValue() {
            WHOLE.remove();
        }
    }

    @Test
    void aTenantIsDeclaredAsAnId() {
        String fields = KEY + TenantKeyTest.class.getName();

        Stream.of(notes.withBean(WholeAccessor.class), notes.withPropertyValues(fields + ".WHOLE"))
                .forEach(runner -> runner.run(
                        context -> assertThat(context).getFailure().hasStackTraceContaining("Org, which is no id")));
        notes.withPropertyValues(
                        fields + ".WRAPPED",
                        "distributed-supervisor.propagate=" + TenantKeyTest.class.getName() + ".ORG")
                .withBean(
                        "packages",
                        DistributedSupervisorCustomizer.class,
                        () -> builder -> builder.messagePackage(OrgId.class.getPackageName()))
                .run(context -> {
                    WRAPPED.set(new OrgId("acme"));
                    ORG.set("north");
                    noteOf(context).write("text");

                    assertThat(noteOf(context).read()).isEqualTo("text of north");
                    assertThat(contextOf(TenantKeyTest.class.getName() + ".WRAPPED")
                                    .role())
                            .isEqualTo(Role.TENANT);
                });
    }

    @Test
    void aDefaultThatDiffersByThreadIsRefused() {
        withAccessor(notes, "tenant", () -> UUID.randomUUID().toString(), ORG::remove)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("on each new thread"));
    }
}
