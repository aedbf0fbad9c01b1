package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class EntityStateTest {

    interface Shopping {
        List<String> add(String item);

        List<String> startOver(String item);
    }

    record Basket(List<String> items) {
        static final Basket EMPTY = new Basket(new ArrayList<>());
    }

    record Order(Basket basket, List<String> notes) {}

    static class Bag {
        List<String> items = new ArrayList<>();
    }

    static class Indexed extends Bag {
        final transient Set<String> index;

        Indexed(Set<String> index) {
            this.index = index;
        }
    }

    private static final Bag ELSEWHERE = new Bag();

    @SupervisedEntity("shopper")
    static class Shopper<S> extends EntityChild<S> implements Shopping {
        private final Supplier<S> next;
        private final Function<S, List<String>> items;

        Shopper(S initial, Supplier<S> next, Function<S, List<String>> items) {
            super(initial);
            this.next = next;
            this.items = items;
        }

        @Override
        public List<String> add(String item) {
            items.apply(state()).add(item);
            return items.apply(state());
        }

        @Override
        public List<String> startOver(String item) {
            setState(next.get());
            return add(item);
        }

        S replace(S state) {
            setState(state);
            return state();
        }
    }

    @SupervisedEntity("own")
    static class Own implements Child, Stateful<Basket> {
        Basket basket = Basket.EMPTY;

        @Override
        public Basket captureState() {
            return basket;
        }

        @Override
        public void restoreState(Basket saved) {
            basket = saved;
        }
    }

    @SupervisedEntity("early")
    static class Early extends EntityChild<Bag> {
        final transient List<String> items = state().items;

        Early() {
            super(new Bag());
        }
    }

    @SupervisedEntity(value = "named", expireAfter = "30D")
    static class Named extends EntityChild<String> {
        Named() {
            super("");
            setState(id());
        }

        @Override
        public void onStart(ChildContext context) {
            setState(state() + "+");
        }

        @Override
        public void restoreState(String saved) {
            super.restoreState(saved + " replaces " + state());
        }

        @Override
        public Object onCall(Object message) {
            return state();
        }
    }

    @SupervisedEntity(value = "months", expireAfter = "${keep:6M}")
    static class Months implements Child {}

    @AfterEach
    void clearConstants() {
        Basket.EMPTY.items().clear();
        ELSEWHERE.items.clear();
    }

    static class Nobody {
        final Optional<String> name = Optional.empty();
    }

    @Test
    void anImmutableInitialStateKeepsItsIdentity() {
        Nobody none = new Nobody();
        ChildFactory factory = arguments -> new Shopper<>(
                none, () -> none, state -> new ArrayList<>(List.of(none.equals(state) ? "same" : "copy")));

        assertThat(ChildProbe.of(Shopper.class, factory)
                        .start()
                        .as(Shopping.class)
                        .add("tea"))
                .containsExactly("same");
    }

    static Stream<ChildFactory> sharing() {
        Supplier<Order> nested = () -> new Order(Basket.EMPTY, List.of());
        Supplier<Basket> aroundList = () -> new Basket(ELSEWHERE.items);
        return Stream.of(
                none -> new Shopper<>(Basket.EMPTY, () -> Basket.EMPTY, Basket::items),
                none -> new Shopper<>(new Basket(new ArrayList<>()), () -> Basket.EMPTY, Basket::items),
                none -> new Shopper<>(
                        nested.get(), nested, order -> order.basket().items()),
                none -> new Shopper<>(aroundList.get(), aroundList, Basket::items),
                none -> new Shopper<>(ELSEWHERE, () -> ELSEWHERE, bag -> bag.items),
                none -> new Shopper<>(ELSEWHERE.items, () -> ELSEWHERE.items, list -> list));
    }

    @ParameterizedTest
    @MethodSource("sharing")
    void eachEntityHasItsOwnCopyOfAConstant(ChildFactory factory) {
        var probe = ChildProbe.of(Shopper.class, factory).start();
        Shopping shopper = probe.as(Shopping.class);

        assertThat(shopper.add("tea")).containsExactly("tea");
        assertThat(shopper.startOver("milk")).containsExactly("milk");
        probe.move();
        assertThat(shopper.add("jam")).containsExactly("milk", "jam");
        assertThat(shopper.startOver("rice")).containsExactly("rice");
    }

    @Test
    void anEntityWithoutTheBaseClassHasItsOwnCopyToo() {
        ChildProbe.of(Own.class).start().child().basket.items().add("tea");

        assertThat(ChildProbe.of(Own.class).start().child().basket.items()).isEmpty();
    }

    @Test
    @SuppressWarnings("unchecked")
    void whatIsNoConstantKeepsItsIdentity() {
        Indexed initial = new Indexed(new HashSet<>());
        Shopper<Object> shopper = ChildProbe.of(
                        Shopper.class, none -> new Shopper<>(initial, Bag::new, bag -> bag.items))
                .start()
                .child();
        Bag bag = new Bag();

        assertThat(((Indexed) shopper.captureState()).index).isSameAs(initial.index);
        assertThat(shopper.replace(initial)).isSameAs(initial);
        assertThat(shopper.replace(bag)).isSameAs(bag);
        assertThat(((Order) shopper.replace(new Order(Basket.EMPTY, bag.items))).notes())
                .isSameAs(bag.items);
    }

    @Test
    void theStateIsRefusedBeforeTheRestore() {
        assertThatThrownBy(() -> ChildProbe.of(Early.class).start())
                .hasStackTraceContaining(Early.class.getName() + " calls state()")
                .hasStackTraceContaining("from onStart on");
    }

    @Test
    void unitTestsGetTheStateAtOnce() {
        Early early = new Early();

        assertThat(early.items).isSameAs(early.captureState().items);
    }

    @Test
    void aConstructorMaySetTheInitialState() {
        ChildProbe<Named> probe = ChildProbe.of(Named.class).start();
        assertThat(probe.<String>call("state")).isEqualTo("probe+");

        probe.move();

        assertThat(probe.<String>call("state")).isEqualTo("probe+ replaces probe+");
    }

    @Test
    void aCapitalMIsAmbiguous() {
        assertThatThrownBy(() -> ChildProbe.of(Months.class).start())
                .hasMessageContainingAll("expireAfter", "ambiguous");
    }
}
