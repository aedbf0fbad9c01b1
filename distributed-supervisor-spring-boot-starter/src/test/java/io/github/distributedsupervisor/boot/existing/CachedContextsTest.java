package io.github.distributedsupervisor.boot.existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.DistributedSupervisor;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.mockito.Mockito;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

/** Runs the test classes of an application with Spring's own cache, which pauses the contexts of the other classes. */
@Tag("slow")
class CachedContextsTest {

    private static final int PORT = 24_300;

    @SpringBootTest(
            classes = Shop.class,
            webEnvironment = SpringBootTest.WebEnvironment.NONE,
            properties = {
                "spring.datasource.url=jdbc:h2:mem:cached-contexts",
                "distributed-supervisor.cluster.port=" + PORT
            })
    static class Plain {
        @Autowired
        ApplicationContext context;
    }

    @MockitoBean(types = Shop.Sender.class)
    static class Mocked extends Plain {}

    @TestPropertySource(properties = "distributed-supervisor.cluster.name=together")
    static class Named extends Plain {}

    @MockitoBean(types = Shop.Sender.class)
    static class NamedMocked extends Named {}

    @MockitoBean(types = DistributedSupervisor.class)
    static class WithoutSupervisor extends Plain {}

    private final List<TestContextManager> managers = new ArrayList<>();

    @AfterEach
    void closeContexts() {
        managers.forEach(
                each -> each.getTestContext().markApplicationContextDirty(DirtiesContext.HierarchyMode.EXHAUSTIVE));
    }

    private void run(Plain test, Consumer<ApplicationContext> body) throws Exception {
        TestContextManager manager = new TestContextManager(test.getClass());
        managers.add(manager);
        manager.beforeTestClass();
        manager.prepareTestInstance(test);
        body.accept(test.context);
        manager.afterTestClass();
    }

    static Stream<Arguments> pairs() {
        return Stream.of(Arguments.of(new Plain(), new Mocked(), 1), Arguments.of(new Named(), new NamedMocked(), 2));
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void childrenAndListenersUseTheBeansOfTheRunningTest(Plain plain, Plain mocked, int nodes) throws Exception {
        run(plain, context -> sendAndAwait(context, 21));
        run(mocked, context -> {
            send(context);
            Mockito.verify(
                            context.getBean(Shop.Sender.class),
                            Mockito.timeout(30_000).times(21))
                    .send(Mockito.any());
            assertThat(context.getBean(HazelcastInstance.class).getCluster().getMembers())
                    .hasSize(nodes);
            assertThat(plain.context.getBean(DistributedSupervisor.class).localChildren())
                    .as("the children of the paused context")
                    .isEmpty();
        });
        run(plain, context -> sendAndAwait(context, 42));
    }

    private static void sendAndAwait(ApplicationContext context, int total) {
        send(context);
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() ->
                        assertThat(context.getBean(Shop.Sender.class).sent).hasSize(total));
    }

    private static void send(ApplicationContext context) {
        DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
        context.publishEvent(new Shop.Paid("0"));
        for (int i = 0; i < 10; i++) {
            supervisor.entity(Shop.Order.class, "called-" + i).mail();
            supervisor
                    .messages()
                    .to(Shop.Order.class, UUID.randomUUID().toString())
                    .mail();
        }
    }

    @Test
    void theSupervisorCanBeAMock() throws Exception {
        run(new WithoutSupervisor(), context -> {
            assertThatThrownBy(() -> context.publishEvent(new Shop.Paid("0")))
                    .hasMessageContaining("replaced by another bean");
            assertThat(Mockito.mockingDetails(context.getBean(DistributedSupervisor.class))
                            .isMock())
                    .isTrue();
        });
    }

    @Test
    void aContextFindsAPortBesideAFullCache() throws Exception {
        List<ServerSocket> taken = new ArrayList<>();
        try {
            for (int i = 0; i < 32; i++) {
                taken.add(new ServerSocket(PORT + i, 1, InetAddress.getLoopbackAddress()));
            }
            run(new Plain(), context -> sendAndAwait(context, 21));
        } finally {
            for (ServerSocket socket : taken) {
                socket.close();
            }
        }
    }
}
