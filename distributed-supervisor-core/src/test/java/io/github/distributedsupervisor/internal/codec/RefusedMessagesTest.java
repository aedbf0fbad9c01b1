package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Shows that the exception names a class that cannot be sent, and says what to do. */
class RefusedMessagesTest {

    private static final String HERE = "io.github.distributedsupervisor.internal.codec";

    private final ClassLoader usual = Thread.currentThread().getContextClassLoader();
    private final ForyMessageCodec sender = new ForyMessageCodec(usual, Set.of(HERE));
    private final ForyMessageCodec receiver = new ForyMessageCodec(usual, Set.of("com.acme"));

    record Price(int cents) {}

    record Anything(Object value) {}

    @AfterEach
    void restoreClassLoader() {
        Thread.currentThread().setContextClassLoader(usual);
    }

    @Test
    void foreignClassNamesTheProperty() {
        for (Object value : List.of(new Price(1), List.of(new Price(1)), new Price[0])) {
            assertThatThrownBy(() -> receiver.encode(value))
                    .isInstanceOf(InvalidMessageException.class)
                    .hasMessageContainingAll("RefusedMessagesTest$Price", "distributed-supervisor.message-packages")
                    .message()
                    .doesNotContainIgnoringCase("fory")
                    .doesNotContain("requireClassRegistration");
        }
    }

    @Test
    void classOfTheJdkIsNeverRecommended() {
        for (Object value : List.of(new Thread(), List.of(new Thread()), new Anything(new Thread[0]))) {
            assertThatThrownBy(() -> sender.encode(value))
                    .isInstanceOf(InvalidMessageException.class)
                    .hasMessageContainingAll("java.lang.Thread", "value types and collections")
                    .message()
                    .doesNotContain("message-packages")
                    .doesNotContainIgnoringCase("fory");
        }
    }

    @Test
    void receiverNamesWhatItDoesNotAllow() {
        for (Object value : List.of(new Price(1), List.of(new Price(1)), new Price[0])) {
            byte[] bytes = sender.encode(value);

            assertThatThrownBy(() -> receiver.decode(bytes))
                    .isInstanceOf(InvalidMessageException.class)
                    .hasMessageContainingAll("RefusedMessagesTest$Price", "distributed-supervisor.message-packages")
                    .message()
                    .doesNotContainIgnoringCase("fory");
        }
    }

    @Test
    void receiverNamesTheClassThatItLacks() {
        ClassLoader older = new ClassLoader(usual) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.endsWith("$Price")) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        };
        Thread.currentThread().setContextClassLoader(older);
        ForyMessageCodec codec = new ForyMessageCodec(older, Set.of(HERE));
        for (Object value : List.of(new Price(1), List.of(new Price(1)), new Anything(new Price(1)))) {
            byte[] bytes = sender.encode(value);

            assertThatThrownBy(() -> codec.decode(bytes))
                    .isInstanceOf(InvalidMessageException.class)
                    .hasMessageContainingAll("does not have the class " + Price.class.getName(), "same version");
        }
    }
}
