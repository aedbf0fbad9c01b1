package io.github.distributedsupervisor.boot.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Test;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;

/** An application with a child that has {@code fastFailover} starts only if the rows own the children. */
class FastFailoverSetUpTest {

    @EnableAutoConfiguration
    static class Shop {}

    @Durable(fastFailover = true)
    interface Cart {
        int size();
    }

    /** Gets its annotation from the interface, and is behind a proxy. */
    @SupervisedChild(value = "cart", onDemand = true)
    static class CartChild implements Cart, Child, Stateful<Integer> {
        @Override
        @Transactional(readOnly = true)
        public int size() {
            return 3;
        }

        @Override
        public Integer captureState() {
            return 3;
        }

        @Override
        public void restoreState(Integer state) {}
    }

    private static ConfigurableApplicationContext start(String... settings) {
        return new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .registerShutdownHook(false)
                .properties("distributed-supervisor.cluster.port="
                        + (23_000 + 10 * ThreadLocalRandom.current().nextInt(900)))
                .properties(settings)
                .run();
    }

    @Test
    void rowHasTheShortLeaseAndAReadWritesNothing() {
        try (ConfigurableApplicationContext node = start()) {
            Cart cart = node.getBean(DistributedSupervisor.class).child("cart:a", Cart.class);
            JdbcClient jdbc = node.getBean(JdbcClient.class);
            JdbcClient.MappedQuerySpec<Long> revision =
                    jdbc.sql("select revision from supervised_child").query(Long.class);
            assertThat(cart.size()).isEqualTo(3);
            long before = revision.single();

            assertThat(cart.size() + cart.size()).isEqualTo(6);

            assertThat(revision.single()).isEqualTo(before);
            byte[] content = jdbc.sql("select content from supervised_child")
                    .query(byte[].class)
                    .single();
            assertThat(new String(content, StandardCharsets.ISO_8859_1)).containsPattern("~lease-[0-9a-f]+-worker");
        }
    }

    @Test
    void refusesToStartInMemory() {
        assertThatThrownBy(() ->
                        start("distributed-supervisor.cluster.type=network").close())
                .hasStackTraceContaining(CartChild.class.getName() + " has fastFailover, so its row");
    }
}
