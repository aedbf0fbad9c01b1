package io.github.distributedsupervisor.internal.calls.content;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.internal.codec.Versions;
import io.github.distributedsupervisor.internal.placement.SameArguments;
import io.github.distributedsupervisor.internal.support.ValueTree;
import io.github.distributedsupervisor.internal.turn.state.EntityState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each value here has a few hundred objects and at least 2^60 paths, so a walk along each path would never end. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SharedPartsTest {

    private static final int LEVELS = 60;

    private final DefaultCodec codec =
            new DefaultCodec(getClass().getClassLoader(), Set.of(getClass().getPackageName()));

    record Twin(@Nullable Twin left, @Nullable Twin right) {}

    record Checked(@Nullable Checked left, @Nullable Checked right, String name) {
        Checked {
            Objects.requireNonNull(name);
        }
    }

    record Wide(Object a, Object b, Object c, Object d, Object e, Object f, Object g, Object h, Object i, Object j) {}

    record Group(List<Object> members) {
        Group {
            members = List.copyOf(members);
        }
    }

    record Index(Map<String, Object> entries, Optional<Object> first) {}

    static final class Frozen {
        final Object left;
        final Object right;

        Frozen(Object part) {
            left = part;
            right = part;
        }
    }

    static final class Entity {
        static final List<String> NO_TAGS = new ArrayList<>();

        private Entity() {}
    }

    private static Object nested(Object innermost, UnaryOperator<Object> level) {
        return Stream.iterate(innermost, level).skip(LEVELS).findFirst().orElseThrow();
    }

    private static Object wide(Object innermost) {
        return nested(innermost, x -> new Wide(x, x, x, x, x, x, x, x, x, x));
    }

    /** Named, because their {@code toString} follows each path. */
    static List<Named<Object>> values() {
        return List.of(
                Named.of("immutable", nested(new Twin(null, null), x -> new Twin((Twin) x, (Twin) x))),
                Named.of(
                        "with code in the constructor",
                        nested(new Checked(null, null, ""), x -> new Checked((Checked) x, (Checked) x, "a"))),
                Named.of("wide", wide("end")),
                Named.of("with a mutable end", wide(new ArrayList<>())),
                Named.of("in lists", nested("end", x -> new Group(List.of(x, x)))),
                Named.of("in maps", nested("end", x -> new Index(Map.of("a", x, "b", x), Optional.of(x)))),
                Named.of("classes", nested("end", Frozen::new)));
    }

    @ParameterizedTest
    @MethodSource("values")
    void isSentSavedComparedAndShown(Object value) {
        Object copy = Payload.of(value, codec).value(codec);
        Object[] call = {"take(java.lang.Object)", value};
        byte[] arguments = Payload.ofCall(call, codec).bytes(codec);
        codec.check(value);

        assertThat(codec.areSame(value, copy)).isTrue();
        assertThat(arguments).hasSizeLessThan(10_000);
        assertThat(codec.encodeDurable(call, List.of(getClass()))).hasSizeLessThan(10_000);
        assertThat(codec.encodeAndReadBack(value, value.getClass(), any -> false))
                .hasSizeLessThan(10_000);
        assertThat(ValueTree.lineOf(ValueTree.of(copy, codec))).contains("...");
        assertThat(new SameArguments(codec)
                        .contradict(codec.encode(new Object[] {value, 1}), codec.encode(new Object[] {copy, 2})))
                .isTrue();
    }

    @ParameterizedTest
    @MethodSource("values")
    void isRecognizedInARepeatedCall(Object value) {
        KeyedRequest first = requestWith(value);
        byte[] details = first.details(true);

        assertThat(requestWith(codec.decode(codec.encode(value))).differenceFrom(first.hash(), details))
                .isNull();
        assertThat(requestWith(List.of(value)).differenceFrom(first.hash(), details))
                .isNotNull();
    }

    private KeyedRequest requestWith(@Nullable Object argument) {
        @Nullable Object[] call = {"take(java.lang.Object)", argument};
        return new KeyedRequest(new OnceMethod(0, 0, true), call, new KeyedCaller(Map.of(), Set.of(), codec), codec);
    }

    private EntityState<Object> stateOfNewEntity(Object initial) {
        EntityState.Creation creation = EntityState.beginCreation(codec, replaces -> {});
        try {
            return new EntityState<>(Entity.class, initial);
        } finally {
            creation.end();
        }
    }

    @ParameterizedTest
    @MethodSource("values")
    void isTheStateOfAnEntity(Object value) {
        EntityState<Object> state = stateOfNewEntity(value);
        assertThat(codec.areSame(state.get(), value)).isTrue();

        state.set(value);
        assertThat(codec.areSame(state.get(), value)).isTrue();
    }

    @Test
    void aConstantIsCopiedAtAnyDepthAndTheRecordsStayShared() {
        EntityState<Object> state = stateOfNewEntity("empty");

        state.set(wide(Entity.NO_TAGS));

        Object part = state.get();
        while (part instanceof Wide level) {
            boolean shared = !(level.a() instanceof Wide) || level.a() == level.j();
            assertThat(shared).isTrue();
            part = level.a();
        }
        assertThat(part).isEqualTo(List.of()).isNotSameAs(Entity.NO_TAGS);
    }

    @Test
    void theTypesMayShareTheirPartsToo(@TempDir Path directory) {
        String records = IntStream.rangeClosed(1, LEVELS)
                .mapToObj(level -> """
                        record L%1$d(L%2$d a, L%2$d b) {
                            static L%1$d make() { L%2$d part = L%2$d.make(); return new L%1$d(part, part); }
                        }""".formatted(level, level - 1))
                .collect(Collectors.joining());
        Versions version = Versions.compile(
                directory,
                records + "record L0() { static L0 make() { return new L0(); } }" + "static Object value() { return L"
                        + LEVELS + ".make(); }");
        Object value = version.get("value");

        version.codec().checkEvent(value.getClass());
        Object copy = Payload.of(value, version.codec()).value(version.codec());

        assertThat(version.codec().areSame(value, copy)).isTrue();
    }

    @Test
    void aNewFieldGetsItsValueOnEachLevel(@TempDir Path directory) {
        String value = " static Object value() { N n = null; for (int i = 0; i < " + LEVELS
                + "; i++) { n = new N(n, n); } return n; }";
        Versions first = Versions.compile(directory, "record N(N a, N b) {}" + value);
        byte[] saved = first.codec().encode(first.get("value"));
        Versions next =
                Versions.compile(directory, "record N(N a, N b, int size) { N(N a, N b) { this(a, b, 7); } }" + value);

        assertThat(next.codec().areSame(next.get("value"), next.codec().decode(saved)))
                .isTrue();
    }
}
