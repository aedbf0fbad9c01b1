package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.Vector;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.fory.Fory;
import org.apache.fory.config.ForyBuilder;
import org.apache.fory.config.Language;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows that the reader of the earlier format refuses forbidden classes and handles damaged messages safely. */
@Timeout(120)
class ForyMessageCodecSafetyTest {

    private static final String ALLOWED = "io.github.distributedsupervisor.internal.codec";
    private static final int SEEDS = 1_000;

    private final DefaultCodec codec = codec(ALLOWED);
    private final DefaultCodec strict = codec("com.acme");

    record Witness(int number) {
        static final AtomicInteger MADE = new AtomicInteger();

        Witness {
            MADE.incrementAndGet();
        }
    }

    enum Color {
        RED
    }

    record Anything(Object value) {}

    record Chain(Chain next) {}

    record Order(UUID id, String title, Color color, List<Anything> lines, Map<String, Object> named, byte[] content) {}

    private static DefaultCodec codec(String packageName) {
        return new DefaultCodec(ForyMessageCodecSafetyTest.class.getClassLoader(), Set.of(packageName));
    }

    /** JDK classes that Fory registers itself and creates without calling its type checker. */
    static Stream<Arguments> known() {
        return Stream.<Object>of(
                        Pattern.compile("(a+)+b"),
                        new StringBuilder("a"),
                        new AtomicInteger(1),
                        new AtomicReference<>("a"),
                        new ArrayBlockingQueue<>(3),
                        ByteBuffer.allocateDirect(3),
                        new Vector<>(List.of(1)))
                .map(each -> Arguments.of(each));
    }

    @ParameterizedTest
    @MethodSource("known")
    void refusesBuiltInClassesThatAreNotAllowed(Object value) {
        Fory trusting = new ForyBuilder()
                .withLanguage(Language.JAVA)
                .requireClassRegistration(false)
                .withCompatible(true)
                .withRefTracking(false)
                .withDeserializeUnknownClass(false)
                .withTypeChecker((resolver, className) -> true)
                .build();
        for (Object each : List.of(value, List.of(value), new Anything(value), new Object[] {value})) {
            byte[] bytes = trusting.serialize(each);
            assertThatThrownBy(() -> codec.decode(bytes)).isInstanceOf(InvalidMessageException.class);
        }
    }

    /** A witness, a constant, a class or a lambda: alone, and in collections, maps, arrays and records. */
    static List<byte[]> witnesses() {
        return EarlierBytes.all("witness");
    }

    @ParameterizedTest
    @MethodSource("witnesses")
    void receiverInstantiatesNoForbiddenClass(byte[] bytes) {
        int made = Witness.MADE.get();

        assertThatThrownBy(() -> strict.decode(bytes)).isInstanceOf(InvalidMessageException.class);
        assertThat(Witness.MADE).hasValue(made);
        assertThat(strict.decode(EarlierBytes.of("next"))).isEqualTo(List.of("next"));
    }

    @Test
    void refusesTooDeeplyNestedMessages() {
        for (byte[] bytes : EarlierBytes.all("too-deep")) {
            assertThatThrownBy(() -> codec.decode(bytes)).isInstanceOf(InvalidMessageException.class);
        }
        assertThat(codec.decode(EarlierBytes.of("chain-of-90"))).isEqualTo(chain(90));
        assertThat(codec.decode(EarlierBytes.of("lists-of-90"))).isEqualTo(lists(90));
    }

    @Test
    void refusesTruncatedMessages() {
        for (byte[] bytes : EarlierBytes.all("sound")) {
            for (int length = 0; length < bytes.length; length++) {
                byte[] cut = Arrays.copyOf(bytes, length);
                assertThatThrownBy(() -> codec.decode(cut)).isInstanceOf(InvalidMessageException.class);
            }
        }
    }

    @Test
    void changedBytesAreDecodedOrRefused() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            for (byte[] bytes : EarlierBytes.all("sound")) {
                decodeOrRefuse(changed(bytes, random), seed);
            }
        }
        assertThat(codec.decode(EarlierBytes.of("sound.0")))
                .usingRecursiveComparison()
                .isEqualTo(order());
    }

    @Test
    void randomBytesAreDecodedOrRefused() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            byte[] bytes = new byte[random.nextInt(60)];
            random.nextBytes(bytes);
            decodeOrRefuse(bytes, seed);
            if (bytes.length > 2) {
                bytes[0] = codec.encode("")[0];
                decodeOrRefuse(bytes, seed);
            }
        }
    }

    private void decodeOrRefuse(byte[] bytes, int seed) {
        try {
            codec.decode(bytes);
        } catch (InvalidMessageException e) {
            assertThat(e).hasMessageStartingWith("cannot decode");
        } catch (Throwable e) {
            throw new AssertionError("seed " + seed + ": " + Arrays.toString(bytes), e);
        }
    }

    private static byte[] changed(byte[] bytes, Random random) {
        int place = random.nextInt(bytes.length);
        switch (random.nextInt(4)) {
            case 0 -> bytes[place] ^= (byte) (1 << random.nextInt(8));
            case 1 -> bytes[place] = (byte) random.nextInt();
            case 2 -> { // a huge length
                int end = Math.min(bytes.length, place + 4);
                Arrays.fill(bytes, place, end, (byte) 0xff);
                if (end < bytes.length) {
                    bytes[end] = (byte) random.nextInt(16);
                }
            }
            default -> {
                for (int i = random.nextInt(4); i >= 0; i--) {
                    bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
                }
            }
        }
        return bytes;
    }

    private static Order order() {
        return new Order(
                new UUID(1, 2),
                "title",
                Color.RED,
                List.of(new Anything(1), new Anything("b")),
                Map.of("a", Optional.of(2L)),
                new byte[9]);
    }

    private static Chain chain(int depth) {
        Chain chain = null;
        for (int i = 0; i < depth; i++) {
            chain = new Chain(chain);
        }
        return chain;
    }

    private static List<Object> lists(int depth) {
        List<Object> list = new ArrayList<>();
        for (int i = 1; i < depth; i++) {
            list = new ArrayList<>(List.<Object>of(list));
        }
        return list;
    }
}
