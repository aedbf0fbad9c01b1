package io.github.distributedsupervisor.boot.placeholders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.applications.Applications;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.scheduling.annotation.Scheduled;

/** A placeholder whose key is misspelt does not become a text without a word. */
@ExtendWith(OutputCaptureExtension.class)
class PlaceholdersTest {

    private static final String PREFIX = "distributed-supervisor.";
    private static final String SECRET = "s3cret";
    private static final String TYPO = "${site.description}";
    private static final String MEANT = "'site.descripton'";

    @RegisterExtension
    final Applications applications = new Applications();

    @Scope("prototype")
    static class Sign implements Child {
        private final String text;

        Sign(String text) {
            this.text = text;
        }

        @Override
        public Object onCall(Object message) {
            return text;
        }
    }

    private ApplicationContext start(Class<?> beans, String... properties) {
        return applications.start(
                beans,
                Stream.concat(Stream.of("site.descripton=" + SECRET), Stream.of(properties))
                        .toArray(String[]::new));
    }

    private ApplicationContext startSign(Class<?> beans, String... properties) {
        return start(
                beans,
                Stream.concat(
                                Stream.of(
                                        PREFIX + "children[0].name=sign",
                                        PREFIX + "children[0].type=" + Sign.class.getName()),
                                Stream.of(properties))
                        .toArray(String[]::new));
    }

    private static Object textOfSign(ApplicationContext context) {
        DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
        return await().ignoreExceptions().until(() -> supervisor.<Object>call("sign", "read"), Objects::nonNull);
    }

    private static String refusalOf(Runnable start) {
        Throwable failure = catchThrowable(start::run);
        assertThat(failure).as("the refusal of the start").isNotNull();
        return String.valueOf(NestedExceptionUtils.getMostSpecificCause(failure).getMessage());
    }

    @Test
    void argumentIsRefusedBeforeTheNodeJoins(CapturedOutput output) {
        assertThat(catchThrowable(() -> startSign(Sign.class, PREFIX + "children[0].args[0]=" + SECRET + TYPO)))
                .rootCause()
                .isInstanceOf(InvalidSupervisorSetupException.class)
                .hasMessageContainingAll("'distributed-supervisor.children[0].args[0]'", TYPO, MEANT);
        assertThat(output).contains("APPLICATION FAILED TO START", "'\\${key}'").doesNotContain(SECRET, "is STARTING");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "name",
                "node-name",
                "nodes",
                "nodes[0]",
                "message-packages",
                "endpoint.hosts",
                "cluster.name",
                "cluster.members",
                "cluster.kubernetes.service-dns",
                "cluster.ssl.bundle",
                "children[0].name",
                "children[0].type",
                "children[0].args",
                "children[0].required-node",
                "children[0].preferred-node",
                "supervisors.rooms.node-name",
                "supervisors.rooms.children[0].args[0]"
            })
    void eachTextIsRefused(String property) {
        assertThat(refusalOf(() -> start(Sign.class, PREFIX + property + "=a-" + TYPO)))
                .contains("'" + PREFIX + property + "'", TYPO, MEANT);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "enabled",
                "call-timeout",
                "min-nodes",
                "child-threads",
                "max-state-size",
                "store.table",
                "cluster.type",
                "cluster.outage-tolerance",
                "children[0].passivate-after",
                "supervisors.rooms.lease"
            })
    void valueThatIsNoTextIsExplained(String property) {
        assertThat(refusalOf(() -> start(Sign.class, PREFIX + property + "=" + TYPO)))
                .contains("'" + PREFIX + property + "'", TYPO, MEANT);
    }

    @Tag("slow")
    @Test
    void allPropertiesAreNamedAtOnceAlsoThroughOthersAndVariables(CapturedOutput output) {
        applications
                .variable("DISTRIBUTED_SUPERVISOR_NODE_NAME", "${POD_NAME}")
                .variable("PODNAME", "a")
                .variable("PASSWORD", "a${" + SECRET + "!}");

        String refusal = refusalOf(() -> startSign(
                Sign.class,
                "title=" + TYPO,
                PREFIX + "children[0].args[0]=${missing:${title}}",
                PREFIX + "children[0].args[1]=${PASSWORD}"));

        assertThat(refusal.lines())
                .hasSize(3)
                .anyMatch(line -> line.matches(".*node-name.*POD_NAME.*'PODNAME'.*"))
                .anyMatch(line -> line.contains("args[0]") && line.contains(TYPO))
                .anyMatch(line -> line.contains("args[1]' needs a placeholder"));
        assertThat(output).doesNotContain(SECRET);
    }

    @Tag("slow")
    @Test
    void propertyOfAFurtherSupervisorIsRefused() {
        assertThat(refusalOf(() -> start(Sign.class, PREFIX + "supervisors.rooms.node-name=" + TYPO)))
                .contains(TYPO);
    }

    @Tag("slow")
    @Test
    void anotherMistakeIsNotBlamedOnAPlaceholder() {
        assertThat(refusalOf(() -> start(Sign.class, PREFIX + "node-name=" + TYPO, PREFIX + "min-nodes=most")))
                .contains("most")
                .doesNotContain(TYPO);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "a.yaml|distributed-supervisor.children: [{name: sign, type: 'TYPE', args: ['\\${name} \\${site.descripton}']}]",
                "a.properties|distributed-supervisor.children[0].args=\\\\${name} \\\\${site.descripton}\n"
                        + "distributed-supervisor.children[0].name=sign\ndistributed-supervisor.children[0].type=TYPE"
            })
    void escapeKeepsTheText(String file, @TempDir Path folder, CapturedOutput output) throws IOException {
        String[] nameAndText = file.replace("TYPE", Sign.class.getName()).split("\\|", -1);
        Path path = Files.writeString(folder.resolve(nameAndText[0]), nameAndText[1]);

        ApplicationContext context = start(Sign.class, "spring.config.location=" + path.toUri());

        assertThat(textOfSign(context)).isEqualTo("${name} ${site.descripton}");
        assertThat(output).doesNotContain("whose key is not set");
    }

    @Import(Sign.class)
    static class WithMoreProperties {
        @Bean
        static PropertySourcesPlaceholderConfigurer configurer() {
            Properties more = new Properties();
            more.setProperty("only.here", "found");
            PropertySourcesPlaceholderConfigurer configurer = new PropertySourcesPlaceholderConfigurer();
            configurer.setProperties(more);
            return configurer;
        }
    }

    @Tag("slow")
    @Test
    void whatResolvesOrIsOverriddenOrBelongsToOthersIsAccepted(CapturedOutput output) {
        applications
                .variable("DISTRIBUTED_SUPERVISOR_NODES_0", "a")
                .variable("DISTRIBUTED_SUPERVISOR_NODE_NAME", "a")
                .variable("TEMPLATE", "\\${name}");

        ApplicationContext context = startSign(
                WithMoreProperties.class,
                "of.the.application=" + TYPO,
                PREFIX + "nodes[0]=b",
                PREFIX + "nodes[1]=" + TYPO,
                PREFIX + "children[0].args[0]=${only.here} ${missing:default} ${TEMPLATE} $5 ${");

        assertThat(textOfSign(context)).isEqualTo("found default ${name} $5 ${");
        assertThat(output).doesNotContain("whose key is not set");
    }

    @ConfigurationProperties("shop")
    record Shop(Map<String, List<String>> texts) {}

    @Scope("prototype")
    static class Board implements Child {
        Board(Shop shop, String template) {}
    }

    @Import(Board.class)
    @EnableConfigurationProperties(Shop.class)
    static class Boards {
        @Bean
        List<ChildSpec> boards(Shop shop) {
            return List.of(ChildSpec.of(Board.class).name("board").args(shop, "Dear ${name}"));
        }
    }

    @Tag("slow")
    @Test
    void propertyOfTheApplicationIsFoundDeepInTheArgumentsOfABean(CapturedOutput output) {
        String property = "shop.texts.door[0]=" + SECRET + TYPO;

        assertThat(refusalOf(() -> start(Boards.class, property)))
                .contains("'boards'", "'shop.texts.door[0]'", TYPO, MEANT);
        assertThat(output).doesNotContain(SECRET);
    }

    @Tag("slow")
    @Test
    void templatesInTheArgumentsOfABeanAreAccepted(CapturedOutput output) {
        start(Boards.class, "shop.texts.door[0]=\\" + TYPO, "another.template=Hello ${name}");

        assertThat(output).doesNotContain("'boards'");
    }

    @Import(Sign.class)
    static class InCode {
        @Bean
        ChildSpec sign() {
            return ChildSpec.of(Sign.class).args(TYPO);
        }
    }

    @Tag("slow")
    @Test
    void placeholderInCodeIsNamedButNotRefused(CapturedOutput output) {
        assertThat(textOfSign(start(InCode.class))).isEqualTo(TYPO);
        assertThat(output.getOut()).contains("bean 'sign' has the text " + TYPO, MEANT, "@Value");
    }

    static class NamedJob {
        @Scheduled(fixedDelay = 1000)
        @OncePerCluster(TYPO)
        void run() {}
    }

    static class TimedJob {
        @Scheduled(cron = TYPO)
        @OncePerCluster
        void run() {}
    }

    static class JobInAZone {
        @Scheduled(cron = "0 0 0 * * *", zone = TYPO)
        @OncePerCluster
        void run() {}
    }

    @Scope("prototype")
    static class TimedChild implements Child {
        @Scheduled(fixedDelayString = TYPO)
        void run() {}
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(classes = {NamedJob.class, TimedJob.class, JobInAZone.class, TimedChild.class, Sleepy.class})
    void attributeOfAnAnnotationIsExplained(Class<?> bean) {
        assertThat(refusalOf(() -> start(bean))).contains(TYPO, MEANT);
    }

    @Scope("prototype")
    @SupervisedChild(passivateAfter = TYPO)
    static class Sleepy implements Child {}

    @Scope("prototype")
    @SupervisedChild(TYPO)
    static class Untyped implements Child {}

    @Tag("slow")
    @Test
    void typeIsRefused() {
        assertThat(refusalOf(() -> start(Untyped.class))).contains(Untyped.class.getName(), TYPO);
    }
}
