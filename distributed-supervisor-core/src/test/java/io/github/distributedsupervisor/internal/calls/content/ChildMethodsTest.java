package io.github.distributedsupervisor.internal.calls.content;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.math.BigDecimal;
import org.junit.jupiter.api.Test;

class ChildMethodsTest {

    interface Account {

        long credit(String reason, long cents);

        int limit(int cents);

        default Long owner(Long id) {
            return id;
        }

        default void pay(BigDecimal euros) {}
    }

    static class Widened implements Account {

        @Override
        public long credit(String reason, long cents) {
            return cents;
        }

        @Override
        public int limit(int cents) {
            return cents;
        }
    }

    private final ChildMethods methods = ChildMethods.of(Widened.class);

    @Test
    void aStoredMessageReachesAMethodWithAWiderNumber() throws Throwable {
        Method found = methods.findStored("credit(java.lang.String,int)", new Object[] {"gift", 5}, Widened.class);

        assertThat(methods.invoke(new Widened(), new Object[] {ChildMethods.signatureOf(found), "gift", 5}))
                .isEqualTo(5L);
    }

    @Test
    void aNarrowerNumberDoesNotFit() {
        assertThat(methods.findStored("limit(long)", new Object[] {5L}, Widened.class))
                .isNull();
    }

    @Test
    void aBoxedNumberIsWidenedToo() throws Throwable {
        Object[] arguments = {5};
        Method found = methods.findStored("owner(java.lang.Integer)", arguments, Widened.class);

        assertThat(methods.invoke(new Widened(), ChildMethods.storedCall(found, arguments)))
                .isEqualTo(5L);
    }

    @Test
    void anotherKindOfNumberDoesNotFit() {
        assertThat(methods.findStored("pay(int)", new Object[] {500}, Widened.class))
                .isNull();
    }
}
