package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.EvictionConfig;
import com.hazelcast.config.EvictionPolicy;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.RecommendedHazelcastSettings;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.operations.AuditReport;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.autoconfigure.json.JsonTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;

/** The log explains mistakes in the setup and how to correct them, without a stack trace. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class SetupMistakesTest {

    private final String cluster = "--distributed-supervisor.cluster.name=" + UUID.randomUUID();
    private final String port = "--distributed-supervisor.cluster.port="
            + (21_000 + 10 * ThreadLocalRandom.current().nextInt(200));

    private ConfigurableApplicationContext start(Class<?> mistake, String... properties) {
        SpringApplication application = new SpringApplication(Application.class, mistake);
        application.setBannerMode(Banner.Mode.OFF);
        application.setRegisterShutdownHook(false);
        List<String> arguments = new ArrayList<>(List.of(properties));
        arguments.addAll(List.of(cluster, port, "--spring.main.web-application-type=none"));
        return application.run(arguments.toArray(String[]::new));
    }

    private void explained(
            CapturedOutput output, Class<?> mistake, String description, String action, String... properties) {
        int before = output.length();
        assertThatThrownBy(() -> start(mistake, properties).close()).isNotNull();
        String report = output.toString().substring(before);
        assertThat(report).contains("APPLICATION FAILED TO START").doesNotContain("\tat io.github");
        int end = report.indexOf("Action:");
        assertThat(report.substring(0, end)).containsPattern(description);
        assertThat(report.substring(end)).containsPattern(action);
    }

    @Test
    void unknownTypeIsExplained(CapturedOutput output) {
        explained(output, DeclaresUnknownType.class, "'tikcer', which .* has \\[ticker]", "mean 'ticker'\\?");
        explained(
                output,
                StartsUnknownType.class,
                "knows the child type 'tikcer'; this one knows \\[ticker]",
                "mean 'ticker'\\?.*package of the class with @SpringBootApplication.*@Bean method with @Scope");
    }

    @Test
    void disabledSupervisorIsExplained(CapturedOutput output) {
        explained(
                output,
                StartsUnknownType.class,
                "but distributed-supervisor.enabled is false",
                "Remove the property",
                "--distributed-supervisor.enabled=false");
    }

    /** Like {@code @WebMvcTest}, this slice has none of the library's auto-configuration. */
    @JsonTest
    @ContextConfiguration(classes = NeedsSupervisor.class)
    static class Slice {}

    static class NeedsSupervisor {
        @Autowired
        DistributedSupervisor supervisor;
    }

    @Test
    void sliceWithoutTheKitIsExplained(CapturedOutput output) {
        assertThatThrownBy(() ->
                        new TestContextManager(Slice.class).getTestContext().getApplicationContext())
                .isNotNull();
        assertThat(output).contains("APPLICATION FAILED TO START", "Add @AutoConfigureTestSupervisor");
    }

    /** No bean needs the supervisor here. Without one, each node would run the methods with {@code @OncePerCluster}. */
    @Test
    void severalHazelcastInstancesAreExplained(CapturedOutput output) {
        assertThatThrownBy(() -> start(TwoInstances.class).close()).isNotNull();
        assertThat(output).contains("several HazelcastInstance beans: [one, two]", "@Primary");
    }

    @Test
    void addressOfAnotherMachineIsExplained(CapturedOutput output) {
        assertThatThrownBy(() -> start(
                                Plain.class,
                                "--distributed-supervisor.cluster.interface=192.0.2.1",
                                "--distributed-supervisor.cluster.ssl.enabled=false")
                        .close())
                .isNotNull();
        assertThat(output)
                .containsPattern(
                        "cluster.interface is '192.0.2.1', but this machine has no such address. It has .*127.0.0.1")
                .contains("Set the property to one of these addresses");
    }

    @Test
    void leaseWithoutUnitIsExplained(CapturedOutput output) {
        assertThatThrownBy(() ->
                        start(Plain.class, "--distributed-supervisor.lease=3").close())
                .isNotNull();
        assertThat(output).contains("lease must be at least 300 ms, but is 3 ms; write 3s for three seconds");
    }

    @Test
    void takenNameIsExplained(CapturedOutput output) {
        explained(output, DeclaresTwoOfOneName.class, "'a' is declared twice.*'one'.*'other'", "name of its own");
        explained(output, StartsTwoOfOneName.class, "'a'", "getOrStart");
    }

    @Test
    void startBeforeApplicationHasStartedFailsAtOnce() {
        assertThatThrownBy(() -> start(StartsInConstructor.class).close())
                .rootCause()
                .isInstanceOf(ChildUnavailableException.class)
                .hasMessageStartingWith("no node is ready")
                .hasMessageContaining("from an ApplicationRunner on");
    }

    @Test
    void singletonIsExplained(CapturedOutput output) {
        explained(output, SupervisedSingleton.class, "'single' .* not a prototype", "Remove @Component");
        explained(output, PlainSingleton.class, "'plain' .* not a prototype", "@SupervisedChild instead");
    }

    @Test
    void argumentThatCannotBeSentIsExplained(CapturedOutput output) {
        String action = "message-packages";
        explained(output, DeclaresBadArgument.class, "argument 1 \\(parameter 'task' of .*\\): .*Thread", action);
        explained(output, StartsBadArgument.class, "argument 1, a java.lang.Thread", action);
    }

    @Test
    void mapThatLosesRecordsIsExplained(CapturedOutput output) {
        explained(output, MapWithTimeToLive.class, "The Hazelcast map 'default.children'", "Remove the map");
        explained(output, MapWithEviction.class, "without eviction", "remove eviction");
    }

    @Test
    void liteMemberIsExplained(CapturedOutput output) {
        explained(output, LiteMember.class, "is a lite member", "Remove 'lite-member'");
    }

    @Test
    void differentSettingsAreExplained(CapturedOutput output) {
        try (ConfigurableApplicationContext first = start(Plain.class, "--distributed-supervisor.node-name=first")) {
            assertThat(first.isActive()).isTrue();
            assertThatThrownBy(() -> start(Plain.class, "--distributed-supervisor.backup-count=1"))
                    .isNotNull();
            start(Plain.class, "--distributed-supervisor.lease=5s").close();
        }
        assertThat(output)
                .containsPattern("node 'first' has other settings:\\s+backup-count: 1 here, 2 there\\s")
                .contains(
                        "node 'first' has different settings: [lease=PT3S, but this node has lease=PT5S]. Use the same settings on all nodes")
                .contains("Give all nodes the same properties", "stop all nodes, then start them with the new values");
    }

    @Test
    void endpointWithoutConnectTimeoutIsExplained(CapturedOutput output) {
        start(Plain.class).close();
        assertThat(output).doesNotContain("no connect timeout");

        start(EndlessConnecting.class).close();
        assertThat(output).contains("has no connect timeout", "set a connect timeout");
    }

    @Test
    void propertyOutOfRangeIsExplained(CapturedOutput output) {
        try {
            start(Plain.class, "--distributed-supervisor.restart.backoff.jitter=2")
                    .close();
        } catch (RuntimeException e) {
            assertThat(output).contains("distributed-supervisor.restart.backoff", "jitter must be 0 to 1, but is 2.0");
            return;
        }
        throw new AssertionError("it has started");
    }

    @Test
    void forgottenArgument() {
        for (Class<?> mistake : List.of(StartsWithoutArgument.class, StartsMethodWithoutArgument.class)) {
            assertThatThrownBy(() -> start(mistake).close())
                    .hasStackTraceContaining(
                            "the parameter 'symbol' of io.github.distributedsupervisor.boot.autoconfigure.SetupMistakesTest")
                    .hasStackTraceContaining(
                            "got no argument, and there is no bean of the type java.lang.String; if it is a"
                                    + " service, define such a bean; otherwise give the child its arguments: ChildSpec.args(...)");
        }
    }

    @Test
    void configuredMessagePackagesKeepApplicationPackage() {
        try (ConfigurableApplicationContext application =
                start(OfAnotherPackage.class, "--distributed-supervisor.message-packages=com.acme")) {
            DistributedSupervisor supervisor = application.getBean(DistributedSupervisor.class);
            assertThatCode(() -> supervisor.cast("nobody", new AuditReport(0, 0, 0)))
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void innerClassThatIsNotStatic(CapturedOutput output) {
        explained(output, InnerChildren.class, "Inner.* is an inner class", "static");
    }

    @Test
    void missingTableOfTheStore(CapturedOutput output, @TempDir Path folder) {
        explained(
                output,
                WithDatabase.class,
                "supervised_child",
                "distributed-supervisor.store.initialize-schema=always",
                "--distributed-supervisor.store.initialize-schema=never",
                "--spring.datasource.url=jdbc:h2:file:" + folder.resolve("children"));
    }

    @Test
    void databaseInMemoryIsExplainedToAReachableNode(CapturedOutput output) {
        explained(
                output,
                WithDatabase.class,
                "Spring Boot uses one in memory",
                "spring.datasource.url.*AUTO_SERVER=TRUE",
                "--distributed-supervisor.cluster.interface=192.0.2.1");
    }

    @Test
    void databaseFileInUse(CapturedOutput output, @TempDir Path folder) throws Exception {
        String url = "jdbc:h2:file:" + folder.resolve("children");
        URL driver = org.h2.Driver.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader other = new URLClassLoader(new URL[] {driver}, ClassLoader.getPlatformClassLoader());
                Connection holder = ((Driver) other.loadClass("org.h2.Driver")
                                .getDeclaredConstructor()
                                .newInstance())
                        .connect(url, new Properties())) {
            assertThat(holder).isNotNull();
            for (String mode : List.of("always", "never")) {
                explained(
                        output,
                        WithDatabase.class,
                        "Another process uses the database file.*children",
                        "AUTO_SERVER=TRUE",
                        "--distributed-supervisor.store.initialize-schema=" + mode,
                        "--spring.datasource.url=" + url);
            }
        }
    }

    @Test
    void misspeltProperties(CapturedOutput output) {
        start(
                        DeclaresSimple.class,
                        "--distributed-supervisor.store.tabl=kids",
                        "--distributed-supervisor.min-node=1",
                        "--distributed-supervisor.children[0].name=a",
                        "--distributed-supervisor.children[0].type=simple",
                        "--distributed-supervisor.children[0].passivate-aftr=1s",
                        "--distributed-supervisor.restart.backoff.initial=1s")
                .close();

        assertThat(output)
                .containsPattern("store.tabl' .* no effect.*mean 'distributed-supervisor.store.table'")
                .containsPattern("min-node' .* no effect.*mean 'distributed-supervisor.min-nodes'")
                .containsPattern(
                        "passivate-aftr' .* no effect.*mean 'distributed-supervisor.children\\[0].passivate-after'")
                .doesNotContain("initial' ");
    }

    @Test
    void oneLineTellsWhatHasStarted(CapturedOutput output) {
        start(Plain.class, "--distributed-supervisor.node-name=first").close();

        assertThat(output)
                .containsPattern("Supervisor 'default' has joined .* node 'first'; nodes: 1, min-nodes: majority");
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        SupervisorHazelcastAutoConfiguration.class,
        HazelcastAutoConfiguration.class,
        SupervisorAutoConfiguration.class
    })
    static class Application {
        @Bean
        @Scope("prototype")
        Ticker ticker(String symbol, Runnable task) {
            return new Ticker();
        }
    }

    @SupervisedChild("ticker")
    static class Ticker implements Child {}

    @Configuration(proxyBeanMethods = false)
    static class Plain {}

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({DataSourceAutoConfiguration.class, SupervisorStoreAutoConfiguration.class})
    static class WithDatabase {}

    @Configuration(proxyBeanMethods = false)
    @Import(Named.class)
    static class StartsWithoutArgument {
        @Bean
        ApplicationRunner runner(DistributedSupervisor supervisor) {
            return arguments -> supervisor.startChild(ChildSpec.of("named").name("a"));
        }
    }

    @SupervisedChild("named")
    @Scope("prototype")
    static class Named implements Child {
        Named(String symbol) {}
    }

    @Configuration(proxyBeanMethods = false)
    static class StartsMethodWithoutArgument {
        @Bean
        ApplicationRunner runner(DistributedSupervisor supervisor) {
            return arguments -> supervisor.startChild(ChildSpec.of("ticker").name("a"));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @AutoConfigurationPackage(basePackageClasses = AuditReport.class)
    static class OfAnotherPackage {}

    @Configuration(proxyBeanMethods = false)
    @AutoConfigurationPackage(basePackages = "io.github.distributedsupervisor.boot.autoconfigure.inner")
    static class InnerChildren {}

    @Configuration(proxyBeanMethods = false)
    static class DeclaresUnknownType {
        @Bean
        ChildSpec a() {
            return ChildSpec.of("tikcer");
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class StartsUnknownType {
        @Bean
        ApplicationRunner runner(DistributedSupervisor supervisor) {
            return arguments -> supervisor.startChild(ChildSpec.of("tikcer").name("a"));
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class TwoInstances {
        @Bean
        HazelcastInstance one() {
            return none();
        }

        @Bean
        HazelcastInstance two() {
            return none();
        }

        private static HazelcastInstance none() {
            return (HazelcastInstance) Proxy.newProxyInstance(
                    HazelcastInstance.class.getClassLoader(),
                    new Class<?>[] {HazelcastInstance.class},
                    (proxy, method, arguments) -> method.getName().equals("hashCode") ? 1 : null);
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class DeclaresTwoOfOneName {
        @Bean
        ChildSpec one() {
            return ChildSpec.of("ticker").name("a");
        }

        @Bean
        ChildSpec other() {
            return ChildSpec.of("ticker").name("a").args("EURUSD");
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class StartsTwoOfOneName {
        @Bean
        @Scope("prototype")
        Simple simple() {
            return new Simple();
        }

        @Bean
        ApplicationRunner runner(DistributedSupervisor supervisor) {
            return arguments -> {
                supervisor.startChild(ChildSpec.of(Simple.class).name("a"));
                supervisor.startChild(ChildSpec.of(Simple.class).name("a"));
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class StartsInConstructor {
        StartsInConstructor(DistributedSupervisor supervisor) {
            supervisor.startChild(ChildSpec.of("ticker").name("a"));
        }
    }

    @SupervisedChild("simple")
    static class Simple implements Child {}

    @Configuration(proxyBeanMethods = false)
    static class DeclaresSimple {
        @Bean
        @Scope("prototype")
        Simple simple() {
            return new Simple();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class SupervisedSingleton {
        @Bean
        Simple single() {
            return new Simple();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class PlainSingleton {
        @Bean
        Unannotated plain() {
            return new Unannotated();
        }
    }

    static class Unannotated implements Child {}

    @Configuration(proxyBeanMethods = false)
    static class DeclaresBadArgument {
        @Bean
        ChildSpec a() {
            return ChildSpec.of("ticker").args("EURUSD", Thread.currentThread());
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class StartsBadArgument {
        @Bean
        ApplicationRunner runner(DistributedSupervisor supervisor) {
            return arguments -> supervisor.startChild(ChildSpec.of("ticker").args("EURUSD", Thread.currentThread()));
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class MapWithTimeToLive {
        @Bean
        HazelcastConfigCustomizer customizer() {
            return config -> config.addMapConfig(new MapConfig("default.children").setTimeToLiveSeconds(60));
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class MapWithEviction {
        @Bean
        HazelcastConfigCustomizer customizer() {
            EvictionConfig eviction = new EvictionConfig().setEvictionPolicy(EvictionPolicy.LRU);
            return config -> config.addMapConfig(new MapConfig("default.children").setEvictionConfig(eviction));
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class EndlessConnecting {
        @Bean
        HazelcastConfigCustomizer endless() {
            return config -> RecommendedHazelcastSettings.membersOnly(config)
                    .getAdvancedNetworkConfig()
                    .getEndpointConfigs()
                    .get(EndpointQualifier.MEMBER)
                    .setSocketConnectTimeoutSeconds(0);
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class LiteMember {
        @Bean
        HazelcastConfigCustomizer customizer() {
            return config -> config.setLiteMember(true);
        }
    }
}
