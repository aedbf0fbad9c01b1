package io.github.distributedsupervisor.boot.internal.listeners;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.KeyText;
import io.github.distributedsupervisor.internal.bridge.KeyVariants;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.util.ReflectionUtils;

class KeyExpressionTest {

    enum Region {
        NORTH {
            @Override
            public String toString() {
                return "a text that a translation may change";
            }
        }
    }

    record Tenant(UUID id) {}

    @SuppressWarnings("ArrayRecordComponent") // a key that must be refused
    record Order(Tenant tenant, long number, Region region, Map<String, String> tags, byte[] bytes, Object any) {

        public Wrapped wrapped() {
            return new Wrapped(any);
        }

        public Label label() {
            return new Label(any);
        }
    }

    record Wrapped(Object part) {}

    record Label(Object part) {
        @Override
        public String toString() {
            return "own";
        }
    }

    private static final Order ORDER =
            new Order(new Tenant(new UUID(0, 1)), 7, Region.NORTH, Map.of("shop", "a"), new byte[0], new Object());

    static class Bean {
        void on(Order order) {}
    }

    private static BeanListener listener(Map<String, Object> attributes) {
        Map<String, Object> all = new HashMap<>(attributes);
        all.put("value", "mail");
        return new BeanListener(
                "bean",
                Bean.class,
                ReflectionUtils.findMethod(Bean.class, "on", Order.class),
                MergedAnnotation.of(DurableEventListener.class, all).synthesize(),
                Bean::new);
    }

    private static KeyExpression key(String text) {
        return new KeyExpression(listener(Map.of("key", text)), new StaticListableBeanFactory(Map.of("shop", "main")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            7 | #event.number
            7 | #order.number()
            NORTH | #a0.region
            3 | number % 4
            1 | #event.tenant.id.leastSignificantBits
            a/7 | #event.tags[shop] + '/' + #p0.number
            main | #event.tags['none'] ?: @shop
            Tenant[id=00000000-0000-0000-0000-000000000001] | #event.tenant
            [a, 7] | {#event.tags[shop], #event.number}
            {shop=a, n=7} | {shop: #event.tags[shop], n: #event.number}
            [own] | {#event.label()}
            """)
    void aKeyIsTheTextOfItsValue(String key, String text) {
        assertThat(key(text).of(ORDER)).isEqualTo(new KeyText(key, KeyVariants.ANY));
    }

    record Pair(Object left, Object right) {}

    static Stream<Arguments> unequalKeysWithOneText() {
        return Stream.of(
                Arguments.of("{#event.any[0], #event.any[1]}", List.of("acme, inc", "7"), List.of("acme", "inc, 7")),
                Arguments.of("{a: #event.any[0], b: #event.any[1]}", List.of("x, b=y", "z"), List.of("x", "y, b=z")),
                Arguments.of("#event.any", new Pair("x, right=y", "z"), new Pair("x", "y, right=z")),
                Arguments.of("#event.any", List.of("a", "b"), List.of("a, b")),
                Arguments.of("#event.any", List.of(), List.of("")),
                Arguments.of("#event.any", List.of(List.of("a")), List.of("[a]")),
                Arguments.of("#event.any", Map.entry("a=b", "c"), Map.entry("a", "b=c")),
                Arguments.of("#event.any", new TreeMap<>(Map.of("a=b", "c")), new TreeMap<>(Map.of("a", "b=c"))),
                Arguments.of("#event.wrapped()", new TreeSet<>(Set.of("a", "b")), new TreeSet<>(Set.of("a, b"))));
    }

    private static KeyText keyWith(String text, Object any) {
        return key(text).of(new Order(ORDER.tenant(), 7, Region.NORTH, Map.of(), new byte[0], any));
    }

    @ParameterizedTest
    @MethodSource
    void unequalKeysWithOneText(String text, Object one, Object other) {
        KeyText first = keyWith(text, one);
        KeyText second = keyWith(text, other);

        assertThat(first.text()).isEqualTo(second.text());
        assertThat(KeyVariants.mayBeEqual(first.variant(), second.variant())).isFalse();
    }

    @Test
    void theVariantOfAKeyNeverChangesAndIgnoresTheClassesOfItsParts() {
        KeyText stored = new KeyText("[acme, inc, 7]", KeyRows.hashOf("(9,1)"));

        assertThat(keyWith("{#event.any, #event.number}", "acme, inc")).isEqualTo(stored);
        assertThat(keyWith("#event.any", List.of("acme, inc", "7"))).isEqualTo(stored);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            no expression | #event.
            no expression | " "
            no variable #evnt | #evnt.number
            no public property 'nubmer' | #event.nubmer
            no public property 'name' | #event.tenant.name
            no public method 'customer' | 'a' + #event.customer()
            no public property 'tenantId' | tenantId
            no toString() | #event.bytes
            """)
    void anExpressionThatCannotWorkIsRefused(String why, String text) {
        assertThatThrownBy(() -> key(text))
                .isInstanceOf(InvalidSupervisorSetupException.class)
                .hasMessageContainingAll("Bean.on", why);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            is null | #event.tags['none']
            contains null | {#event.number, #event.tags['none']}
            contains null | {part: {#event.tags['none']}}
            surrogate pair | T(Character).toString(55357)
            surrogate pair | {1, 'a' + T(Character).toString(56832)}
            without a toString() | #event.any
            without a toString() | {#event.number, #event.any}
            without a toString() | {part: {#event.bytes}}
            without a toString() | T(java.util.Optional).of(#event.any)
            without a toString() | #event.wrapped()
            without a toString() | T(java.util.Map).entry('k', #event.any)
            whose order can differ | T(java.util.Map).entry(#event.tags.keySet(), 1)
            whose order can differ | #event.tags
            whose order can differ | {#event.tags.keySet()}
            has failed | #event.any.missing
            """)
    void aValueThatIsNoKeyNamesTheListener(String why, String text) {
        assertThatThrownBy(() -> key(text).of(ORDER))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContainingAll("'mail'", why);
    }

    @ParameterizedTest
    @CsvSource({"'', 2", "number, 0", "number, 1001"})
    void aLimitNeedsAKeyAndItsRange(String key, int limit) {
        assertThatThrownBy(listener(Map.of("key", key, "concurrencyPerKey", limit))::check)
                .hasMessageContaining("concurrencyPerKey " + limit);
    }
}
