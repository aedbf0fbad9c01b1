package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.HazelcastException;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URISyntaxException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.text.ParseException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import javax.sql.rowset.serial.SerialException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The caller of a child, on the same node (1) or another (0), catches what the caller of a plain object catches. */
@NullMarked
class DeclaredExceptionsTest {

    static class ShopException extends Exception {
        ShopException(String message) {
            super(message);
        }
    }

    static final class TooFew extends ShopException {
        final int missing;

        TooFew(int missing) {
            super(missing + " are missing");
            this.missing = missing;
        }
    }

    static final class UnknownSku extends Exception {
        final String sku;

        UnknownSku(String sku) {
            super("unknown article " + sku);
            this.sku = sku;
        }
    }

    record Line(String sku, int count) {}

    static final class Late extends ShopException {
        final LocalDate until;
        final transient List<Line> lines;

        Late(LocalDate until, List<Line> lines) {
            super("late");
            this.until = until;
            this.lines = lines;
        }

        @Override
        public String getMessage() {
            return super.getMessage() + " until " + until;
        }
    }

    static final class Locked extends SQLException {
        final String table;

        Locked(String table) {
            super("locked", "55P03", 7);
            this.table = table;
        }
    }

    static final class Misplaced extends Exception {
        final Path path = Path.of("shelf");
    }

    /** Has fields whose classes are not allowed in messages. */
    static final class Stuck extends ShopException {
        final TimeUnit unit = TimeUnit.DAYS;
        final transient Thread thread = Thread.currentThread();
        final IOException reason;

        Stuck(IOException reason) {
            super("stuck");
            initCause(reason);
            this.reason = reason;
        }
    }

    private static final Map<String, Supplier<Exception>> SAME = Map.ofEntries(
            Map.entry("subclass of the JDK", () -> new FileNotFoundException("prices.csv")),
            Map.entry("no message", IOException::new),
            Map.entry("long message", () -> new IOException("x".repeat(20_000))),
            Map.entry("timeout", () -> new SocketTimeoutException("slow")),
            Map.entry("file", () -> new NoSuchFileException("a", "b", "gone")),
            Map.entry("sql", () -> new SQLIntegrityConstraintViolationException("twice", "23505", 3)),
            Map.entry("own sql", () -> new Locked("orders")),
            Map.entry("offset", () -> new ParseException("no date", 4)),
            Map.entry("uri", () -> new URISyntaxException("a b", "a space", 1)),
            Map.entry("concurrent", () -> new TimeoutException("slow")),
            Map.entry("no text constructor", () -> new TooFew(3)),
            Map.entry("builds its message", () -> new UnknownSku("A7")),
            Map.entry("overrides its message", () -> new Late(LocalDate.of(2030, 1, 2), List.of(new Line("A7", 2)))),
            Map.entry("enum, cause and transient", () -> new Stuck(new IOException("full"))),
            Map.entry("cause", () -> new IOException("no order", new UnknownSku("A7"))));

    private static final Map<String, Supplier<Exception>> OTHERS = Map.of(
            "foreign", () -> new SSLHandshakeException("no certificate"),
            "foreign sql", () -> new SerialException("no blob"),
            "foreign cause", () -> new IOException("no order", new HazelcastException("down")),
            "field", Misplaced::new,
            "huge", () -> new UnknownSku("x".repeat(2_000_000)),
            "unchecked", () -> new NumberFormatException("no number"));

    interface Shop {
        void order(String problem)
                throws IOException, SQLException, ParseException, URISyntaxException, TimeoutException, ShopException,
                        UnknownSku, Misplaced;

        CompletableFuture<String> orderLater(String problem);

        void anything(String problem) throws Exception;

        void parse(String problem) throws IllegalArgumentException;
    }

    static class ShopChild implements Shop, Child {

        @Override
        public void order(String problem) {
            ShopChild.<RuntimeException>raise(problem);
        }

        @Override
        public CompletableFuture<String> orderLater(String problem) {
            return CompletableFuture.failedFuture(exception(problem));
        }

        @Override
        public void anything(String problem) throws Exception {
            throw exception(problem);
        }

        @Override
        public void parse(String problem) {
            order(problem);
        }

        @SuppressWarnings("unchecked") // lets one method throw all checked exceptions
        private static <E extends Exception> void raise(String problem) throws E {
            throw (E) exception(problem);
        }

        private static Exception exception(String problem) {
            return Objects.requireNonNull(SAME.getOrDefault(problem, OTHERS.get(problem)))
                    .get();
        }
    }

    private static TestCluster cluster;
    private static int shops;

    @BeforeAll
    static void startTwoNodes() {
        cluster = TestCluster.of(2, builder -> builder.childType(ShopChild.class));
        await().until(() -> cluster.nodes.stream()
                .allMatch(node -> node.supervisor().nodes().size() == 2));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Shop shop(int from, ChildSpec spec) {
        TestCluster.Node host = cluster.nodes.get(1);
        String name = "shop-" + shops++;
        host.supervisor().startChild(spec.name(name), host.self());
        return cluster.nodes.get(from).supervisor().child(name, Shop.class);
    }

    private static Shop shop(int from) {
        return shop(from, ChildSpec.of(ShopChild.class));
    }

    static Stream<Arguments> problems() {
        return SAME.keySet().stream().sorted().flatMap(each -> Stream.of(Arguments.of(each, 0), Arguments.of(each, 1)));
    }

    @ParameterizedTest
    @MethodSource("problems")
    void arrivesAsFromAPlainObject(String problem, int from) {
        Shop shop = shop(from);
        Throwable plain = catchThrowable(() -> new ShopChild().order(problem));

        assertSame(catchThrowable(() -> shop.order(problem)), plain);
        assertSame(catchThrowable(() -> shop.anything(problem)), plain);
        Throwable later = catchThrowable(() -> shop.orderLater(problem).get());
        assertThat(later).isInstanceOf(ExecutionException.class);
        assertSame(Objects.requireNonNull(later.getCause()), plain);
    }

    private static void assertSame(Throwable arrived, Throwable plain) {
        assertThat(arrived).isExactlyInstanceOf(plain.getClass());
        assertThat(arrived.getMessage()).isEqualTo(plain.getMessage());
        assertThat(fieldsOf(arrived)).isEqualTo(fieldsOf(plain));
        if (plain.getCause() != null) {
            assertSame(Objects.requireNonNull(arrived.getCause()), plain.getCause());
        }
    }

    private static List<Object> fieldsOf(Throwable thrown) {
        if (thrown instanceof TooFew e) {
            return List.of(e.missing);
        } else if (thrown instanceof UnknownSku e) {
            return List.of(e.sku);
        } else if (thrown instanceof Late e) {
            return List.of(e.until, e.lines);
        } else if (thrown instanceof Stuck e) {
            return List.of(e.unit, e.reason.toString());
        } else if (thrown instanceof SQLException e) {
            return List.of(e.getSQLState(), e.getErrorCode(), e instanceof Locked locked ? locked.table : "");
        } else if (thrown instanceof NoSuchFileException e) {
            return List.of(e.getFile(), e.getOtherFile(), e.getReason());
        } else if (thrown instanceof ParseException e) {
            return List.of(e.getErrorOffset());
        } else if (thrown instanceof URISyntaxException e) {
            return List.of(e.getInput(), e.getReason(), e.getIndex());
        }
        return List.of();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void classThatIsNotAllowedArrivesAsItsDeclaredSuperclass(int from) {
        Shop shop = shop(from);

        assertThat(catchThrowable(() -> shop.order("foreign")))
                .isExactlyInstanceOf(IOException.class)
                .hasMessage("no certificate")
                .cause()
                .hasMessageContaining(SSLHandshakeException.class.getName());
        assertThat(catchThrowable(() -> shop.order("foreign sql")))
                .isExactlyInstanceOf(SQLException.class)
                .hasMessage("no blob");
        assertThat(catchThrowable(() -> shop.order("foreign cause")))
                .isExactlyInstanceOf(IOException.class)
                .cause()
                .isNotInstanceOf(HazelcastException.class)
                .hasMessageContaining("down");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void exceptionThatCannotBeSentSaysWhy(int from) {
        Shop shop = shop(from);

        assertThat(catchThrowable(() -> shop.order("field")))
                .isInstanceOf(ChildInvocationException.class)
                .hasMessageContaining("Misplaced")
                .hasMessageContaining("field 'path'");
        assertThat(catchThrowable(() -> shop.order("huge")))
                .isInstanceOf(ChildInvocationException.class)
                .hasMessageContaining("max-message-size");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void uncheckedExceptionArrivesOnlyWhereAnUncheckedOneIsDeclared(int from) {
        assertThat(catchThrowable(() -> shop(from).anything("unchecked")))
                .isInstanceOfSatisfying(
                        ChildInvocationException.class,
                        e -> assertThat(e.crashed()).isTrue());
        assertThat(catchThrowable(() -> shop(from).parse("unchecked")))
                .isExactlyInstanceOf(NumberFormatException.class)
                .hasMessage("no number");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void answerThatIsNotDeclaredIsTheCause(int from) {
        Shop shop = shop(from, ChildSpec.of(ShopChild.class).answers(IllegalArgumentException.class));

        assertThat(catchThrowable(() -> shop.order("unchecked")))
                .isInstanceOf(ChildInvocationException.class)
                .hasCauseExactlyInstanceOf(NumberFormatException.class);
    }
}
