package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Shows that the exception names a class that cannot be sent, and says what to do. */
class RefusedMessagesTest {

    private static final String HERE = "io.github.distributedsupervisor.internal.codec";

    private final ClassLoader usual = Thread.currentThread().getContextClassLoader();
    private final DefaultCodec sender = new DefaultCodec(usual, Set.of(HERE));
    private final DefaultCodec receiver = new DefaultCodec(usual, Set.of("com.acme"));

    record Price(int cents) {}

    record Anything(Object value) {}

    private List<byte[]> inBothFormats(String fixture, Object... values) {
        return Stream.concat(
                        EarlierBytes.all(fixture).stream(), Stream.of(values).map(sender::encode))
                .toList();
    }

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
        for (byte[] bytes : inBothFormats("price", new Price(1), List.of(new Price(1)), new Price[0])) {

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
        DefaultCodec codec = new DefaultCodec(older, Set.of(HERE));
        for (byte[] bytes :
                inBothFormats("nested-price", new Price(1), List.of(new Price(1)), new Anything(new Price(1)))) {

            assertThatThrownBy(() -> codec.decode(bytes))
                    .isInstanceOf(InvalidMessageException.class)
                    .hasMessageContainingAll("does not have the class " + Price.class.getName(), "same version");
        }
    }
}
