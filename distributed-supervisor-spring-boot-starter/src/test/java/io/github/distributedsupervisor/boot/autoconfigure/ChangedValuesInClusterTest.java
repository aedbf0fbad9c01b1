package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.boot.ChildStateUnreadableEvent;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.github.distributedsupervisor.operations.NodeRole;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/** Two versions of an application with a durable child, in the database mode. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class ChangedValuesInClusterTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final String[] mode = TestDatabase.inMemory().mode(UUID.randomUUID().toString());
    private final List<Object> events = new CopyOnWriteArrayList<>();

    @TempDir
    Path folder;

    record Comment(String html) {
        Comment {
            html = html.replace("&", "&amp;");
        }
    }

    /** Its state is an object of the class {@code shop.Account} of its node. */
    @Durable
    static final class AccountChild implements Child, Stateful<Object> {

        private Object account;

        AccountChild(Object account) {
            this.account = account;
        }

        @Override
        public Object onCall(Object message) throws Exception {
            if (message instanceof Long bonus) {
                account.getClass().getField("bonus").set(account, bonus);
            } else if (message.equals("comment")) {
                account = new Comment("&");
            } else if (message.equals("grow")) {
                account = large();
            }
            return message.equals("bonus")
                    ? account.getClass().getField("bonus").get(account)
                    : "done";
        }

        @Override
        public Object captureState() {
            return account;
        }

        @Override
        public void restoreState(Object state) {
            account = state;
        }
    }

    private static List<String> large() {
        return new ArrayList<>(Collections.nCopies(100_000, "x".repeat(20_000)));
    }

    private ApplicationContextRunner node(String name, String fields) throws IOException {
        Path classes = Files.createDirectories(folder.resolve(name));
        Path source = Files.writeString(
                classes.resolve("Account.java"), "package shop; public class Account { " + fields + " }");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-d", classes.toString(), source.toString()))
                .isZero();
        ClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
        DistributedSupervisorCustomizer version = builder -> builder.classLoader(loader)
                .messagePackage("shop")
                .messagePackage(getClass().getPackageName())
                .childType(
                        "account",
                        arguments -> new AccountChild(loader.loadClass("shop.Account")
                                .getConstructor()
                                .newInstance()));
        return SupervisorRunner.create(DataSourceAutoConfiguration.class, SupervisorStoreAutoConfiguration.class)
                .withPropertyValues(mode)
                .withPropertyValues(
                        "distributed-supervisor.node-name=" + name,
                        "distributed-supervisor.rebalance.min-residency=500ms",
                        "distributed-supervisor.sweep-interval=500ms")
                .withInitializer(context -> context.addApplicationListener(ApplicationListener.forPayload(events::add)))
                .withBean(DistributedSupervisorCustomizer.class, () -> version);
    }

    /** The child gets its bonus on the new node, and then moves to the old one, which it prefers and whose field has another name. */
    private void visitOldNode(BiConsumer<DistributedSupervisor, DistributedSupervisor> check) throws IOException {
        node("new", "public long bonus;").run(first -> {
            DistributedSupervisor updated = active(first);
            updated.startChild(ChildSpec.of("account").name("ada").preferredNode("old"));
            updated.call("ada", 500L, TIMEOUT);
            node("old", "public long credit;").run(second -> check.accept(updated, active(second)));
        });
    }

    private static DistributedSupervisor active(ApplicationContext context) {
        DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
        await().until(() -> supervisor.operations().role().orElseThrow().kind() == NodeRole.Kind.ACTIVE
                && !supervisor.nodes().isEmpty());
        return supervisor;
    }

    private <T> List<T> eventsOf(Class<T> type) {
        return events.stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Test
    void nodeLeavesTheChildToOneThatHasTheField() throws IOException {
        visitOldNode((updated, old) -> {
            await().until(() -> !eventsOf(ChildStateUnreadableEvent.class).isEmpty());

            assertThat(old.<Object>call("ada", "bonus", TIMEOUT)).isEqualTo(500L);
            AtomicInteger tries = new AtomicInteger();
            // it rightly tries once more if Hazelcast repeats a failed migration, which changes the partitions
            await("it is not moved there again").during(Duration.ofSeconds(5)).until(() -> {
                int now = eventsOf(ChildStateUnreadableEvent.class).size();
                return tries.getAndSet(now) == now;
            });
            assertThat(tries).hasValueBetween(1, 2);
            assertThat(updated.<Object>call("ada", "bonus", TIMEOUT)).isEqualTo(500L);
        });
    }

    @Test
    void refusedValuesLeaveTheLastStateIntact() throws IOException {
        node("new", "public long bonus;").run(context -> {
            DistributedSupervisor supervisor = active(context);
            supervisor.startChild(ChildSpec.of("account").name("ada"));
            supervisor.call("ada", 500L, TIMEOUT);

            assertThatThrownBy(() -> supervisor.call("ada", new Comment("&"), TIMEOUT))
                    .isInstanceOf(InvalidMessageException.class)
                    .hasMessageContaining("constructor");
            assertThatThrownBy(
                            () -> supervisor.startChild(ChildSpec.of("account").args(new Comment("&"))))
                    .hasMessageContaining("constructor");
            assertThatThrownBy(() -> supervisor.call("ada", "comment", TIMEOUT)).hasMessageContaining("constructor");
            assertThatThrownBy(() -> supervisor.call("ada", large(), TIMEOUT))
                    .isInstanceOf(MessageTooLargeException.class)
                    .hasMessageContaining("'ada'");
            assertThatThrownBy(() -> supervisor.call("ada", "grow", TIMEOUT))
                    .hasMessageContainingAll("the state of child 'ada'", "or more");
            assertThat(supervisor.<Object>call("ada", "bonus", TIMEOUT)).isEqualTo(500L);
        });
    }
}
