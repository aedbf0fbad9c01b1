package io.github.distributedsupervisor.compatibility.payloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.compatibility.payloads.Payloads.Order;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.internal.turn.classes.ChildRules;
import java.io.Serializable;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpHeaders;
import org.springframework.util.unit.DataSize;
import org.springframework.util.unit.DataUnit;
import tools.jackson.databind.node.ObjectNode;

/** Which declared types of an event fail the start. */
@SuppressWarnings("ArrayRecordComponent") // only the declared types of the records are used
class DeclaredPayloadsIT {

    private final DefaultCodec codec =
            new DefaultCodec(getClass().getClassLoader(), Set.of(getClass().getPackageName()));

    record Id<T>(long value, Class<T> type) {}

    record Pair<A, B>(A first, B second) {}

    record Tree<T>(List<Tree<T>> children, T value) {}

    abstract static class Base<T> {
        List<T> values = List.of();
    }

    static class Middle<T> extends Base<T> {}

    static class Sizes extends Middle<DataSize> {}

    sealed interface Change {}

    record Resized(DataSize size) implements Change {}

    record Refused(
            Order entity,
            Map<String, List<? extends Order>> entities,
            Optional<DataUnit> constant,
            DataSize[] array,
            Tree<DataSize> argument,
            Pair<String, Order> pair,
            Base<Order> ofAbstract,
            Sizes inherited,
            Change sealed,
            Resource ofInterface,
            HttpHeaders headers,
            List<Path> files) {}

    record Accepted(
            Id<Order> id,
            Class<? extends Order> type,
            Tree<String> tree,
            Tree<Void> nothing,
            Base<?> unknown,
            Map<String, Object> any,
            Serializable key,
            Number number,
            Enum<?> constant,
            Payloads.Fact fact,
            Payloads.Address embeddable,
            Payloads.Cached cached,
            Payloads.Hook hook,
            ObjectNode json,
            Pair<UUID, BigDecimal> pair,
            EnumSet<DayOfWeek> days,
            ZonedDateTime time,
            ZoneId zone,
            Timestamp stamp,
            Currency currency,
            Charset charset,
            URI uri,
            InetAddress address,
            Exception failure,
            byte[] bytes) {}

    private void check(RecordComponent field) {
        codec.checkEvent(field.getGenericType());
    }

    @Test
    void typesThatCannotBeSavedAreFoundAtAnyDepth() {
        assertThat(Refused.class.getRecordComponents())
                .allSatisfy(field -> assertThatThrownBy(() -> check(field))
                        .isInstanceOf(InvalidMessageException.class)
                        .hasMessageNotContaining("state"));
    }

    interface Orders {
        void save(Map<String, List<Order>> orders);

        Order find(Class<Order> type, Id<Order> id);
    }

    abstract static class KeepsOrders implements Child, Stateful<Refused>, Orders {}

    abstract static class KeepsIds implements Child, Stateful<Accepted> {}

    @Test
    void jpaEntitiesInTheStateOrTheParametersOfAChildAreRefused() {
        String order = "the JPA entities [" + Order.class.getName() + "]";

        assertThatThrownBy(() -> ChildRules.require(KeepsOrders.class, true))
                .hasMessageContainingAll("contains " + order, "takes " + order, "The method save")
                .hasMessageNotContaining("The method find");
        assertThat(ChildRules.slipsOf(KeepsIds.class, true)).isEmpty();
    }

    @Test
    void ordinaryTypesAreAccepted() {
        assertThat(Accepted.class.getRecordComponents())
                .allSatisfy(field -> assertThatCode(() -> check(field)).doesNotThrowAnyException());
    }
}
