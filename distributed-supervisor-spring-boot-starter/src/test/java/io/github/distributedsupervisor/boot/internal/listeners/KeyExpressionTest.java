package io.github.distributedsupervisor.boot.internal.listeners;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
            [a, 7, null] | {#event.tags[shop], #event.number, null}
            {shop=a, n=7} | {shop: #event.tags[shop], n: #event.number}
            [own] | {#event.label()}
            """)
    void aKeyIsTheTextOfItsValue(String key, String text) {
        assertThat(key(text).of(ORDER)).isEqualTo(key);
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
