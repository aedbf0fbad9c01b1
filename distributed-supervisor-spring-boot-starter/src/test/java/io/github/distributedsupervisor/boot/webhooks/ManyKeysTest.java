package io.github.distributedsupervisor.boot.webhooks;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static io.github.distributedsupervisor.boot.webhooks.Endpoints.upTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.util.ReflectionTestUtils.getField;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.webhooks.Webhooks.Notice;
import io.github.distributedsupervisor.internal.delivery.MessageSender;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.ReflectionUtils;

/** A key costs no memory and no row of a child, whether its events wait or are done. */
@Tag("slow")
class ManyKeysTest extends Nodes {

    private static final int KEYS = 20_000;

    /** What it has read ahead, and the keys of its last deletions. Far more keys wait, and far more are done. */
    private static final int MOST_ENTRIES = 2_500;

    /** The reader itself, its peers and a few attempts. */
    private static final int IDLE_ENTRIES = 20;

    static class Orders {
        final AtomicInteger begun = new AtomicInteger();
        final CountDownLatch secondHalf = new CountDownLatch(1);

        @DurableEventListener(value = "order", key = "#event.endpoint")
        void on(Notice event) throws InterruptedException {
            if (begun.incrementAndGet() > KEYS / 2) {
                secondHalf.await();
            }
        }
    }

    @Test
    void whatAListenerKeepsDoesNotGrowWithItsKeys() {
        ConfigurableApplicationContext node = start(Orders.class);
        DistributedSupervisor supervisor = node.getBean(DistributedSupervisor.class);
        Orders orders = node.getBean(Orders.class);
        try {
            publish(node, upTo(KEYS).stream().map(key -> new Notice("order" + key, 0)));

            await().until(() -> orders.begun.get() == KEYS / 2 + 4);
            await().untilAsserted(() -> assertThat(entriesOfReader(supervisor)).isBetween(4, MOST_ENTRIES));
        } finally {
            orders.secondHalf.countDown();
        }
        await().until(() -> messages(node).backlog().due() == 0 && entriesOfReader(supervisor) < IDLE_ENTRIES);
        assertThat(orders.begun).hasValue(KEYS);
        assertThat(node.getBean(JdbcTemplate.class)
                        .queryForList(
                                "SELECT child_name FROM supervised_child WHERE cluster_name = ?",
                                String.class,
                                node.getEnvironment().getProperty("distributed-supervisor.cluster.name")))
                .containsExactly("order:events");
    }

    private static int entriesOfReader(DistributedSupervisor supervisor) {
        MessageSender sender = (MessageSender) supervisor.messages();
        Object child = Objects.requireNonNull(sender.parts().find("order:events"));
        Object process = Objects.requireNonNull(getField(child, "process"));
        Object instance = Objects.requireNonNull(getField(process, "instance"));
        Object reader = Objects.requireNonNull(getField(instance, "attempts"));
        synchronized (reader) {
            return entriesOf(reader, Collections.newSetFromMap(new IdentityHashMap<>()));
        }
    }

    /** Counts the entries of all collections that the objects of the delivery reach through each other. */
    private static int entriesOf(@Nullable Object object, Set<Object> seen) {
        if (object == null || !seen.add(object)) {
            return 0;
        }
        if (object instanceof Map<?, ?> map) {
            return entriesOf(map.values(), seen);
        }
        if (object instanceof Collection<?> all) {
            return all.stream().mapToInt(each -> 1 + entriesOf(each, seen)).sum();
        }
        AtomicInteger entries = new AtomicInteger();
        if (object.getClass().getPackage() == MessageSender.class.getPackage() && !(object instanceof Enum)) {
            ReflectionUtils.doWithLocalFields(object.getClass(), field -> {
                ReflectionUtils.makeAccessible(field);
                entries.addAndGet(entriesOf(field.get(object), seen));
            });
        }
        return entries.get();
    }
}
