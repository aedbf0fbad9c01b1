package io.github.distributedsupervisor.boot.internal.threadlocals;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.internal.bridge.CarriedContext;
import io.github.distributedsupervisor.internal.bridge.CarriedContext.Role;
import io.github.distributedsupervisor.internal.bridge.Tenancy;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mockito.Mockito;
import org.springframework.aot.generate.GenerationContext;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Searches an application that is a jar, beside a jar with its shared classes and a directory with its tests. */
class ApplicationClassesTest {

    private static final String SHOP = "org.springframework.samples.shop";

    @TempDir
    private static Path directory;

    private static final List<URL> CLASS_PATH = new ArrayList<>();

    static class Loader extends URLClassLoader {
        final List<String> loaded = new ArrayList<>();

        Loader() {
            super(CLASS_PATH.toArray(URL[]::new), ApplicationClassesTest.class.getClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            Class<?> type = super.findClass(name);
            loaded.add(name.substring(name.lastIndexOf('.') + 1));
            return type;
        }
    }

    @BeforeAll
    static void build() throws IOException {
        jar(compile("common", "org.acme.common", """
                class Common {
                    static final ThreadLocal<String> REGION = new ThreadLocal<>();
                }"""));
        jar(compile("main", SHOP, """
                class Cart {}
                class Unrelated {
                    static final Cart CART = new Cart();
                    static final long LONG = 1L << 40;
                    static final Runnable TASK = () -> {};
                    final ThreadLocal<String> ofInstance = new ThreadLocal<>();
                }
                class Holder extends org.springframework.core.NamedInheritableThreadLocal<String> {
                    Holder() { super("holder"); }
                }
                class Contexts {
                    private static final Holder TENANT = new Holder();
                    static final ThreadLocal<StringBuilder> BUFFER = new ThreadLocal<>();
                    static { if (true) throw new IllegalStateException("initialized"); }
                    interface Nested { ThreadLocal RAW = new ThreadLocal(); }
                }
                @org.springframework.context.annotation.ComponentScan("org.acme.common")
                @org.springframework.boot.autoconfigure.AutoConfigurationPackage
                class Shop {}
                class OrgAccessor implements io.micrometer.context.ThreadLocalAccessor<String> {
                    public Object key() { return "orgId"; }
                    public String getValue() { return null; }
                    public void setValue(String id) {}
                    public void setValue() {}
                }"""));
        CLASS_PATH.add(compile("test", SHOP, """
                class CartTest {
                    static final ThreadLocal<String> OWN = new ThreadLocal<>();
                    @org.junit.jupiter.params.ParameterizedTest void adds(int count) {}
                }
                class Fixtures {
                    static final ThreadLocal<String> OF_TESTS = new ThreadLocal<>();
                }""").toUri().toURL());
    }

    private static Path compile(String name, String packageName, String classes) throws IOException {
        Path source = Files.writeString(directory.resolve(name + ".java"), "package " + packageName + ";" + classes);
        Path target = directory.resolve(name);
        run(
                "javac",
                "-proc:none",
                "-nowarn",
                "-cp",
                System.getProperty("java.class.path"),
                "-d",
                target.toString(),
                source.toString());
        return target;
    }

    private static void jar(Path classes) throws IOException {
        run("jar", "cf", classes + ".jar", "-C", classes.toString(), ".");
        CLASS_PATH.add(new File(classes + ".jar").toURI().toURL());
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    @Test
    void findsTheFieldsOfTheApplicationAndLoadsOnlyTheirClasses() throws Exception {
        try (Loader loader = new Loader()) {
            List<FieldPropagator> fields = new ApplicationClasses(new ApplicationPackages(List.of(SHOP)), loader)
                    .threadLocals(List.of(loader.loadClass(SHOP + ".Cart")));

            assertThat(fields)
                    .extracting(FieldPropagator::name)
                    .containsExactly(SHOP + ".Contexts.Nested.RAW", SHOP + ".Contexts.TENANT");
            assertThat(loader.loaded).containsOnly("Cart", "Contexts", "Contexts$Nested", "Holder");
        }
    }

    @Test
    void leavesOutTheLibraryBelowThePackageOfTheApplication() {
        ApplicationPackages parents = new ApplicationPackages(
                Stream.of("internal.bridge", "boot.once", "test.internal.probe", "boot.tenantkey")
                        .map(name -> DistributedSupervisor.class.getPackageName() + "." + name)
                        .toList());

        assertThat(new ApplicationClasses(parents, getClass().getClassLoader()).threadLocals(List.of()))
                .hasSize(2)
                .allMatch(field -> field.name().contains(".TenantContext."));
    }

    @Test
    void keepsTheFieldsOfScannedPackagesForANativeImage() throws Exception {
        RuntimeHints hints = new RuntimeHints();
        GenerationContext generation = Mockito.mock(GenerationContext.class);
        Mockito.when(generation.getRuntimeHints()).thenReturn(hints);
        try (Loader loader = new Loader();
                AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            context.setClassLoader(loader);
            context.register(loader.loadClass(SHOP + ".Shop"));
            context.refreshForAotProcessing(hints);

            new ThreadLocalHints().processAheadOfTime(context.getBeanFactory()).applyTo(generation, null);

            assertThat(RuntimeHintsPredicates.reflection()
                            .onFieldAccess(loader.loadClass("org.acme.common.Common"), "REGION"))
                    .accepts(hints);
        }
    }

    @AutoConfigureTestSupervisor
    static class WithSupervisor {}

    @Test
    void anAccessorOfAnApplicationBelowThePackageOfSpringTravels() throws Exception {
        AtomicReference<DistributedSupervisorBuilder> built = new AtomicReference<>();
        try (Loader loader = new Loader()) {
            new ApplicationContextRunner()
                    .withClassLoader(loader)
                    .withUserConfiguration(WithSupervisor.class, loader.loadClass(SHOP + ".Shop"))
                    .withBean(loader.loadClass(SHOP + ".OrgAccessor"))
                    .withBean(DistributedSupervisorCustomizer.class, () -> built::set)
                    .run(context -> assertThat(Tenancy.of(built.get()).contexts())
                            .filteredOn(each -> each.role() == Role.UNDECIDED)
                            .extracting(CarriedContext::name)
                            .containsExactly("orgId"));
        }
    }
}
