package io.github.distributedsupervisor.shop;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Sensitive;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.exception.RetryLaterException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** Has carts, which keep whatever they are given. */
@EnableAutoConfiguration
public class ShopApplication {

    /** The items on which a cart crashes. */
    public static final Set<String> BROKEN = ConcurrentHashMap.newKeySet();

    /** A cart that buys the item "patience" waits for a permit. */
    public static final Semaphore PATIENCE = new Semaphore(0);

    public record Sold(String item) {}

    @DurableEventListener("invoice")
    void on(Sold sold) {
        if (BROKEN.contains(sold.item())) {
            throw RetryLaterException.after(Duration.ofHours(12), "the provider is down");
        }
    }

    public record Payment(String holder, @Sensitive String card) {}

    public record Content(String note, Payment payment, List<String> items, Map<String, Object> extras) {}

    public static final class SoldOutException extends Exception {
        private static final long serialVersionUID = 1L;
    }

    public interface Cart {
        void refuse() throws SoldOutException;

        void fill(Content content);

        void buy(String item, Payment payment);

        List<String> items();
    }

    @Durable(transactional = true)
    @SupervisedChild(value = "cart", onDemand = true, passivateAfter = "200ms")
    static class CartChild implements Cart, Child, Stateful<Content> {
        private Content content = new Content("", new Payment("", ""), List.of(), Map.of());

        @Override
        public void refuse() throws SoldOutException {
            throw new SoldOutException();
        }

        @Override
        public void fill(Content filled) {
            content = filled;
        }

        @Override
        public void buy(String item, Payment payment) {
            if (BROKEN.contains(item)) {
                throw new IllegalStateException("cannot sell " + item);
            }
            if (item.equals("patience")) {
                PATIENCE.acquireUninterruptibly();
            }
            List<String> items = new ArrayList<>(content.items());
            items.add(item);
            content = new Content(content.note(), payment, items, content.extras());
        }

        @Override
        public List<String> items() {
            return content.items();
        }

        @Override
        public Content captureState() {
            return content;
        }

        @Override
        public void restoreState(Content state) {
            content = state;
        }
    }
}
