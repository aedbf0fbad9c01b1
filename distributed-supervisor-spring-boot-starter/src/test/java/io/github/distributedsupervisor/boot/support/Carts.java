package io.github.distributedsupervisor.boot.support;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.Sensitive;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Children that keep a customer's address. They need nothing but the core. */
final class Carts {

    private Carts() {}

    record Content(
            List<String> items, String address, @Sensitive String card) {}

    interface Cart {
        void add(String item);

        /** Counts as an item. Its receipt has the address. */
        String deliverTo(@RequestKey String key, String address);

        /** Ends the child. Its receipt has the address. */
        String checkOut(@RequestKey String key);

        void crash(String why);

        void pay(Content content);

        void charge(int cents, @Sensitive String card, String code);

        void remindIn(Duration delay);

        Content content();
    }

    abstract static class Base implements Cart, Child, Stateful<Content> {
        private Content content = new Content(List.of(), "", "4111-1111");
        private ChildContext context;

        @Override
        public void onStart(ChildContext started) {
            context = started;
        }

        @Override
        public void add(String item) {
            List<String> items = new ArrayList<>(content.items());
            items.add(item);
            content = new Content(items, content.address(), content.card());
        }

        @Override
        public String deliverTo(String key, String address) {
            add("delivery");
            content = new Content(content.items(), address, content.card());
            return address;
        }

        @Override
        public String checkOut(String key) {
            context.terminate();
            return content.address();
        }

        @Override
        public void crash(String why) {
            throw new IllegalStateException(why);
        }

        @Override
        public void pay(Content paid) {
            crash("no payments today");
        }

        @Override
        public void charge(int cents, String card, @Sensitive String code) {
            crash("no payments today");
        }

        @Override
        public void remindIn(Duration delay) {
            context.remind("later", delay);
        }

        @Override
        public Content content() {
            return content;
        }

        @Override
        public Content captureState() {
            return content;
        }

        @Override
        public void restoreState(Content state) {
            if (state.items().contains("forbidden")) {
                throw new IllegalArgumentException("a forbidden item");
            }
            content = state;
        }
    }

    @Durable
    @SupervisedChild(value = "cart", onDemand = true)
    static class CartChild extends Base {}

    @Durable(transactional = true)
    @SupervisedChild(value = "order", onDemand = true)
    static class OrderChild extends Base {}

    /** Its second version keeps no card. */
    @Durable
    @SupervisedChild("wallet")
    static class WalletChild extends Base {
        static volatile int deployed = 1;
        private final int version = deployed;

        @Override
        public int stateVersion() {
            return version;
        }

        @Override
        public Content upgradeState(Object state, int from) {
            return state instanceof Content old
                    ? new Content(old.items(), old.address(), "")
                    : new Content(List.of(), "", "");
        }
    }

    @Durable(transactional = true)
    @SupervisedChild("purse")
    static class PurseChild extends WalletChild {}

    /** Saves its state only when it stops. */
    @SupervisedChild("plain")
    @Durable(false)
    static class PlainChild implements Child, Stateful<List<String>> {
        static volatile int version = 1;

        private List<String> lines = List.of();

        @Override
        public Object onCall(Object message) {
            if (message.equals("crash")) {
                throw new IllegalStateException("as asked");
            }
            return lines;
        }

        @Override
        public int stateVersion() {
            return version;
        }

        @Override
        public List<String> captureState() {
            return lines;
        }

        @Override
        public void restoreState(List<String> state) {
            lines = state;
        }
    }
}
