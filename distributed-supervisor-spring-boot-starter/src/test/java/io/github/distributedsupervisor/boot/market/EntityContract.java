package io.github.distributedsupervisor.boot.market;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.web.server.ResponseStatusException;

/** What {@link SupervisedEntity} promises, on two nodes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
abstract class EntityContract {

    SupervisorCluster cluster;
    DistributedSupervisor supervisor;
    MessageOperations operations;
    Orders orders;
    String id;
    private Cart cart;

    abstract List<String> setUp();

    static List<String> withStore(List<String> database) {
        return Stream.of(database, List.of("supervisor-test.database=application"))
                .flatMap(List::stream)
                .toList();
    }

    @BeforeAll
    void start() {
        cluster = Clusters.start(Market.class, 2, Market.properties(setUp()));
        supervisor = cluster.supervisor(0);
        operations = cluster.supervisor(1).operations().messages();
        orders = cluster.node(0).applicationContext().getBean(Orders.class);
    }

    @BeforeEach
    void begin() {
        id = UUID.randomUUID().toString();
        cart = supervisor.entity(Cart.class, id);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    int booked() {
        cluster.awaitMessages();
        return orders.count("booked " + id);
    }

    @ParameterizedTest
    @CsvSource({
        "declared, SoldOut",
        "annotated, ClosedForGood",
        "404, ResponseStatusException",
        "402, TooDear",
        "400, Invalid"
    })
    void aBusinessExceptionArrivesAsItselfAndLeavesNothing(String article, String exception) throws IOException {
        cart.add("tea");

        for (int node = 0; node < 2; node++) {
            Cart caller = cluster.supervisor(node).existingEntity(Cart.class, id);
            assertThat(catchThrowable(() -> caller.add(article)).getClass().getSimpleName())
                    .isEqualTo(exception);
            assertThat(catchThrowable(() -> caller.addInTransaction("key", article))
                            .getClass()
                            .getSimpleName())
                    .isEqualTo(exception);
        }

        assertThat(cart.summary()).isEqualTo("tea");
        assertThat(booked()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBusinessExceptionThatChangedNothingUsesUpItsKey(boolean inTransaction) throws IOException {
        BiConsumer<String, String> remove = inTransaction ? cart::removeInTransaction : cart::remove;
        assertThatThrownBy(() -> remove.accept("first", "tea")).isInstanceOf(Cart.Closed.class);
        cart.add("tea");

        assertThatThrownBy(() -> remove.accept("first", "tea")).isInstanceOf(Cart.Closed.class);
        assertThat(cart.summary()).isEqualTo("tea");

        remove.accept("second", "tea");
        assertThat(cart.summary()).isEmpty();
    }

    @Test
    void aBusinessExceptionOfAMonoOrAStreamArrivesAsItself() {
        for (int node = 0; node < 2; node++) {
            Cart caller = cluster.supervisor(node).entity(Cart.class, id);
            assertThatThrownBy(() -> caller.closedMono().block()).isInstanceOf(Cart.Closed.class);
            assertThatThrownBy(() -> caller.closedStream().blockLast()).isInstanceOf(Cart.Closed.class);
        }
    }

    @Test
    void aBusinessExceptionOfAdviceAfterTheCommitArrivesAsItself() {
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> cart.addLast("key", "tea")).isInstanceOf(Cart.Closed.class);
        }

        assertThat(cart.summary()).isEqualTo("tea");
    }

    @Test
    void aSubclassOfAWebExceptionKeepsItsFieldsAndItsProblem() {
        assertThatThrownBy(() -> cart.add("402"))
                .hasFieldOrPropertyWithValue("price", 7)
                .hasMessage(new Cart.TooDear(7).getMessage());
        assertThatThrownBy(() -> cart.add("400")).hasFieldOrPropertyWithValue("body", new Cart.Invalid().getBody());
    }

    @Test
    void aCheckedExceptionRollsBackUnlessSpringCommitsAndSoDoesAServerError() {
        assertThatThrownBy(() -> cart.add("checked")).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> cart.add("502")).isInstanceOf(ResponseStatusException.class);
        assertThat(cart.summary()).isEmpty();

        assertThatThrownBy(() -> cart.addInTransaction("key", "checked")).isInstanceOf(IOException.class);

        assertThat(cart.summary()).isEqualTo("checked");
        assertThat(booked()).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sql", "service", "caught"})
    void sqlThatWouldCommitApartFails(String article) throws IOException {
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> cart.add(article))
                    .hasMessageContainingAll("cart:" + id, "CartChild.add", "Put @Transactional");
        }
        assertThat(orders.count(id)).isZero();

        cart.addInTransaction("key", article);

        assertThat(cart.summary()).isEqualTo(article);
        assertThat(List.of(orders.count(id), booked())).containsOnly(1);
    }

    @Test
    void readsMessagesAndAnExplicitNewTransactionNeedNoTransactionOfTheMethod() throws IOException {
        for (String article : List.of("read", "independent", "message")) {
            cart.add(article);
        }

        await().until(() -> cart.summary().equals("read, independent, message, sent"));
        assertThat(orders.count(id)).isOne();
    }

    @Test
    void mistakesNameTheirCause() {
        assertThatThrownBy(() -> supervisor.entity(Cart.class, "closed").summary())
                .isInstanceOf(Cart.Closed.class);
        assertThatThrownBy(() -> supervisor.existingEntity(Cart.class, id).summary())
                .isInstanceOf(ChildNotFoundException.class);
        assertThatThrownBy(() -> supervisor.entity(Runnable.class, id))
                .hasMessageContainingAll("none of", "entity(\"type\", id, Runnable.class)");
        assertThatThrownBy(() -> supervisor.messages().to(Stateful.class, id))
                .hasMessageContaining("each of the child types [cart, counter]");
    }
}
