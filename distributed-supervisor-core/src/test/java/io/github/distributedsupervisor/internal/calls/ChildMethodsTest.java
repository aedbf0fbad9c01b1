package io.github.distributedsupervisor.internal.calls;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

class ChildMethodsTest {

    interface Account {

        long credit(String reason, long cents);

        int limit(int cents);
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
}
