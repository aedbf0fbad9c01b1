package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.autoconfigure.annotated.Greeting;
import io.github.distributedsupervisor.boot.market.Cart;
import io.github.distributedsupervisor.boot.market.Listeners;
import io.github.distributedsupervisor.boot.market.Orders;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.boot.once.WithOncePerCluster;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aot.AotDetector;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.GeneratedFiles.Kind;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.MapPropertySource;
import org.springframework.javapoet.ClassName;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.EnableTransactionManagement;

/** Bean methods for children and {@code @OncePerCluster} work after ahead-of-time compilation. */
@Tag("slow")
class AheadOfTimeTest {

    @TempDir
    private Path directory;

    /** Uses reflection, because the type of the first parameter has changed in Spring 7.1. */
    private static DefaultGenerationContext generationInto(InMemoryGeneratedFiles files)
            throws ReflectiveOperationException {
        Constructor<?> constructor = Stream.of(DefaultGenerationContext.class.getConstructors())
                .filter(each -> each.getParameterCount() == 2)
                .findFirst()
                .orElseThrow();
        Object names = constructor
                .getParameterTypes()[0]
                .getConstructor(ClassName.class)
                .newInstance(ClassName.get(AheadOfTimeTest.class));
        return (DefaultGenerationContext) constructor.newInstance(names, files);
    }

    @Test
    void beanMethodsCreateChildrenAfterAotCompilation() throws Exception {
        RuntimeHints hints = compileAndRun(Application.class, AheadOfTimeTest::configure, "run");

        assertThat(RuntimeHintsPredicates.reflection().onMethodInvocation(Application.class, "guide"))
                .accepts(hints);
        assertThat(RuntimeHintsPredicates.proxies().forInterfaces(Guided.class)).accepts(hints);
    }

    @Test
    void anEntityAndADurableListenerWorkAfterAotCompilation() throws Exception {
        RuntimeHints hints = compileAndRun(WithEntities.class, AheadOfTimeTest::configureDatabase, "runEntities");

        assertThat(RuntimeHintsPredicates.proxies().forInterfaces(Cart.class)).accepts(hints);
    }

    private RuntimeHints compileAndRun(
            Class<?> application, Consumer<GenericApplicationContext> configure, String check) throws Exception {
        InMemoryGeneratedFiles files = new InMemoryGeneratedFiles();
        DefaultGenerationContext generation = generationInto(files);
        String initializer;
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            configure.accept(context);
            context.register(application);
            initializer = new ApplicationContextAotGenerator()
                    .processAheadOfTime(context, generation)
                    .canonicalName();
        }
        generation.writeGeneratedContent();
        compile(files);

        DriverManager.getDrivers(); // it looks for drivers only once, and later tests need those of this class loader

        // generated code uses package-private members, so one class loader must load all classes
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader())) {
            Thread.currentThread().setContextClassLoader(loader);
            Method run = loader.loadClass(AheadOfTimeTest.class.getName()).getDeclaredMethod(check, String.class);
            run.setAccessible(true);
            run.invoke(null, initializer);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
        return generation.getRuntimeHints();
    }

    private void compile(InMemoryGeneratedFiles files) throws IOException {
        List<String> command = new ArrayList<>(List.of("-proc:none", "-nowarn", "-d", directory.toString()));
        for (Kind kind : Kind.values()) {
            for (String name : files.getGeneratedFiles(kind).keySet()) {
                Path file = directory.resolve(name);
                Files.createDirectories(file.getParent());
                try (InputStream content = files.getGeneratedFile(kind, name).getInputStream()) {
                    Files.copy(content, file);
                }
                if (kind == Kind.SOURCE) {
                    command.add(file.toString());
                }
            }
        }
        command.addAll(List.of("-cp", System.getProperty("java.class.path") + File.pathSeparator + directory));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int result = ToolProvider.getSystemJavaCompiler().run(null, output, output, command.toArray(String[]::new));
        assertThat(result).as(output.toString(StandardCharsets.UTF_8)).isZero();
    }

    private URL[] classPath() throws IOException {
        List<URL> urls = new ArrayList<>(List.of(directory.toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        return urls.toArray(URL[]::new);
    }

    @SuppressWarnings("unchecked")
    private static GenericApplicationContext start(String initializer, Consumer<GenericApplicationContext> configure)
            throws Exception {
        SpringProperties.setFlag(AotDetector.AOT_ENABLED);
        GenericApplicationContext context = new GenericApplicationContext();
        configure.accept(context);
        ((ApplicationContextInitializer<GenericApplicationContext>)
                        Class.forName(initializer).getDeclaredConstructor().newInstance())
                .initialize(context);
        context.refresh();
        return context;
    }

    /** Called like {@link #run}. */
    static void runEntities(String name) throws Exception {
        try (GenericApplicationContext context = start(name, AheadOfTimeTest::configureDatabase)) {
            Cart cart = context.getBean(DistributedSupervisor.class).entity(Cart.class, "7");

            assertThatThrownBy(() -> cart.addInTransaction("a", "declared")).isInstanceOf(Cart.SoldOut.class);
            cart.addInTransaction("b", "sql");

            assertThat(cart.summary()).isEqualTo("sql");
            await().until(() -> context.getBean(Orders.class).count("booked 7") == 1);
        }
    }

    private static void configureDatabase(GenericApplicationContext context) {
        TestPropertyValues.of(
                        Stream.of("cluster.name=" + UUID.randomUUID()).map(each -> "distributed-supervisor." + each))
                .applyTo(context);
    }

    @AutoConfigurationPackage(basePackageClasses = Cart.class)
    @Import({Orders.class, Listeners.class})
    @ImportAutoConfiguration({
        DataSourceAutoConfiguration.class,
        JdbcTemplateAutoConfiguration.class,
        DataSourceTransactionManagerAutoConfiguration.class,
        SupervisorHazelcastAutoConfiguration.class,
        HazelcastAutoConfiguration.class,
        SupervisorStoreAutoConfiguration.class,
        SupervisorAutoConfiguration.class,
        DurableListenerAutoConfiguration.class
    })
    @EnableTransactionManagement(proxyTargetClass = true)
    static class WithEntities {}

    /** Called by reflection, in the new class loader. */
    static void run(String name) throws Exception {
        try (GenericApplicationContext context = start(name, AheadOfTimeTest::configure)) {
            DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
            ChildSpec guide = ChildSpec.of("guide");
            supervisor.startChild(guide.name("started").args("Bob", Duration.ofMinutes(3)));
            supervisor.startChild(ChildSpec.of("host").name("static").args("Eve"));
            supervisor.startChild(ChildSpec.of("mute").name("plain"));

            assertThat(supervisor.<String>call("started", "you")).isEqualTo("Good day you, I am Bob for PT3M (field)");
            assertThat(supervisor.<String>call("static", "you")).isEqualTo("Good day you, I am Eve");
            assertThat(supervisor.<String>call("plain", "you")).isEqualTo("Good day");
            await().until(() -> supervisor.whereis("declared").isPresent());
            assertThat(supervisor.<String>call("declared", "you"))
                    .isEqualTo("Good day you, I am Ann for PT1M30S (field)");
            assertThat(context.getBean(Guided.class).name()).isEqualTo("Ann for PT1M30S");
            Clock clock = context.getBean(Clock.class);
            await().until(() -> clock.ticks > 1 && clock.running);
            assertThat(supervisor.children()).containsKeys("clock", "clock.tick");
            supervisor.terminateChild("clock.tick"); // now only Spring itself could call tick()
            int ticks = clock.ticks;
            await().during(Duration.ofMillis(200)).until(() -> clock.ticks == ticks);
            supervisor.terminateChild("started");
            await().until(() -> context.getBean(Greeting.class).destroyed().get() == 1);
        }
    }

    private static void configure(GenericApplicationContext context) {
        int port = 25_000 + 10 * ThreadLocalRandom.current().nextInt(200);
        Map<String, Object> properties = Map.of(
                "distributed-supervisor.cluster.name", UUID.randomUUID().toString(),
                "distributed-supervisor.cluster.port", port,
                "distributed-supervisor.children[0].name", "declared",
                "distributed-supervisor.children[0].type", "guide",
                "distributed-supervisor.children[0].args[0]", "Ann",
                "distributed-supervisor.children[0].args[1]", "90s");
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
    }

    @Configuration
    @ImportAutoConfiguration({
        SupervisorHazelcastAutoConfiguration.class,
        HazelcastAutoConfiguration.class,
        SupervisorAutoConfiguration.class
    })
    @Import(WithOncePerCluster.class)
    @EnableScheduling
    static class Application {
        @Bean
        @OncePerCluster
        Clock clock() {
            return new Clock();
        }

        @Bean
        Guided client(DistributedSupervisor supervisor) {
            return supervisor.child("declared", Guided.class);
        }

        @Bean
        Greeting greeting() {
            return new Greeting("Good day");
        }

        @Bean(destroyMethod = "gone")
        @Scope("prototype")
        Guide guide(String name, Greeting greeting, Duration time) {
            return new Guide(greeting.text(), name + " for " + time);
        }

        @Bean
        @Scope("prototype")
        static Host host(Greeting greeting, String name) {
            return new Host(greeting.text(), name);
        }

        @Bean
        @Scope("prototype")
        Mute mute(Greeting greeting) {
            return new Mute(greeting);
        }
    }

    static class Clock implements SmartLifecycle {
        volatile int ticks;
        volatile boolean running;

        @Scheduled(fixedRate = 50)
        @OncePerCluster
        void tick() {
            ticks++;
        }

        @Override
        public void start() {
            running = true;
        }

        @Override
        public void stop() {
            running = false;
        }

        @Override
        public boolean isRunning() {
            return running;
        }
    }

    interface Guided {
        String name();
    }

    @SupervisedChild("guide")
    static class Guide implements Guided, Child {
        private final String greeting;
        private final String name;

        @Autowired
        Greeting field;

        Guide(String greeting, String name) {
            this.greeting = greeting;
            this.name = name;
        }

        @Override
        public Object onCall(Object message) {
            return greeting + " " + message + ", I am " + name + (field == null ? "" : " (field)");
        }

        @Override
        public String name() {
            return name;
        }

        void gone() {
            field.destroyed().incrementAndGet();
        }
    }

    @SupervisedChild("host")
    static class Host implements Child {
        private final String greeting;
        private final String name;

        Host(String greeting, String name) {
            this.greeting = greeting;
            this.name = name;
        }

        @Override
        public Object onCall(Object message) {
            return greeting + " " + message + ", I am " + name;
        }
    }

    @SupervisedChild("mute")
    static class Mute implements Child {
        private final Greeting greeting;

        Mute(Greeting greeting) {
            this.greeting = greeting;
        }

        @Override
        public Object onCall(Object message) {
            return greeting.text();
        }
    }
}
