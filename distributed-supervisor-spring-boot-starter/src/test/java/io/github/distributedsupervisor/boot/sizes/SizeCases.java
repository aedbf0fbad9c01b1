package io.github.distributedsupervisor.boot.sizes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.boot.sizes.Archive.Kind;
import io.github.distributedsupervisor.boot.sizes.Archive.Ledger;
import io.github.distributedsupervisor.boot.sizes.Archive.Shelf;
import io.github.distributedsupervisor.exception.MessageTooLargeException;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** With the default limits, a value that is too large is refused wherever its child runs, and leaves no change. */
abstract class SizeCases {

    private static final int FITS = (1 << 20) - 1_000;
    private static final int TOO_LARGE = (1 << 20) + 3;

    /** So large that the codec stops writing it. */
    private static final int HUGE = 6_000_000;

    /** One of them hosts each child. */
    abstract List<ApplicationContext> nodes();

    private JdbcTemplate jdbc() {
        return nodes().get(0).getBean(JdbcTemplate.class);
    }

    @BeforeEach
    void createTable() {
        jdbc().execute("create table if not exists archive_row (subject varchar(99))");
    }

    private void fromEachNode(Consumer<DistributedSupervisor> calls) {
        nodes().forEach(node -> calls.accept(node.getBean(DistributedSupervisor.class)));
    }

    private void withShelvesFromEachNode(Consumer<Shelf> calls) {
        for (String type : List.of("plain", "shelf")) {
            String id = UUID.randomUUID().toString();
            fromEachNode(supervisor -> calls.accept(supervisor.entity(type, id, Shelf.class)));
        }
    }

    private static void assertTooLarge(ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(MessageTooLargeException.class);
    }

    @ParameterizedTest
    @EnumSource
    void aResultThatIsTooLargeRollsAnEntityBack(Kind kind) {
        withShelvesFromEachNode(shelf -> {
            int before = shelf.count();

            assertTooLarge(() -> shelf.give(kind, TOO_LARGE));
            assertThat(shelf.count()).isEqualTo(before);

            shelf.give(kind, FITS);
            assertThat(shelf.count()).isEqualTo(before + 1);
        });
    }

    @Test
    void soDoesThatOfAFutureAndOfAKeyedCallWhoseKeyStaysFree() {
        withShelvesFromEachNode(shelf -> {
            int before = shelf.count();
            String key = UUID.randomUUID().toString();

            assertThatThrownBy(() -> shelf.giveLater(Kind.TEXT, TOO_LARGE).join())
                    .hasCauseInstanceOf(MessageTooLargeException.class);
            assertTooLarge(() -> shelf.giveOnce(key, Kind.TEXT, TOO_LARGE));
            assertTooLarge(() -> shelf.giveOnce(key, Kind.BYTES, HUGE));

            assertThat(shelf.giveOnce(key, Kind.TEXT, 1)).isEqualTo("x");
            assertThat(shelf.count()).isEqualTo(before + 1);
        });
    }

    @Test
    void theSqlOfAnEntityAndOfAWorkerRollsBackToo() {
        String id = UUID.randomUUID().toString();
        nodes().get(0)
                .getBean(DistributedSupervisor.class)
                .startChild(ChildSpec.of("clerk").name(id));

        fromEachNode(supervisor -> {
            for (String child : List.of(id, EntityName.of("shelf", id))) {
                Ledger ledger = supervisor.ref(child).as(Ledger.class);

                assertTooLarge(() -> ledger.book(id, Kind.TEXT, TOO_LARGE));

                assertThat(ledger.count()).isZero();
            }
        });
        assertThat(jdbc().queryForList("select * from archive_row where subject = ?", id))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"TEXT", "RECORD", "BYTES"})
    void anArgumentThatIsTooLargeIsNotSent(Kind kind) {
        withShelvesFromEachNode(shelf -> {
            assertTooLarge(() -> shelf.take(kind.of(TOO_LARGE)));
            assertTooLarge(() -> shelf.take(kind.of(HUGE)));

            assertThat(shelf.count()).isZero();
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"TEXT", "BYTES"})
    void neitherIsAnEventAMessageOrTheArgumentOfAChild(Kind kind) {
        ApplicationContext node = nodes().get(0);
        DistributedSupervisor supervisor = node.getBean(DistributedSupervisor.class);

        for (Object value : List.of(kind.of(TOO_LARGE), kind.of(HUGE))) {
            assertTooLarge(() -> node.publishEvent(new Archive.Scanned(value)));
            assertTooLarge(
                    () -> supervisor.messages().to("shelf", "1", Shelf.class).take(value));
            assertTooLarge(() -> supervisor.startChild(ChildSpec.of("clerk").args(value)));
        }
    }

    @Test
    void aStateThatIsTooLargeIsNotSaved() {
        withShelvesFromEachNode(shelf -> {
            for (int bytes : List.of((4 << 20) + 1, HUGE)) {
                assertThatThrownBy(() -> shelf.keep(Kind.BYTES, bytes))
                        .hasMessageContainingAll("the state of child", "at most 4194304");
            }

            assertThat(shelf.count()).isZero();
        });
    }

    @Test
    void recordsThatShareTheirPartsAreSmall() {
        Archive.Tree tree = new Archive.Tree(null, null);
        for (int level = 0; level < 60; level++) {
            tree = new Archive.Tree(tree, tree);
        }
        Object shared = tree;

        nodes().get(0).publishEvent(new Archive.Scanned(shared));
        withShelvesFromEachNode(shelf -> {
            int before = shelf.count();
            shelf.take(shared);
            assertThat(shelf.count()).isEqualTo(before + 1);
        });
    }
}
