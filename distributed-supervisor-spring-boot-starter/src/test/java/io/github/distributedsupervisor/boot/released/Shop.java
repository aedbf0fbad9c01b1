package io.github.distributedsupervisor.boot.released;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Currency;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** The application whose rows are the fixtures. They name these classes and their fields, so change none of them. */
@SpringBootApplication
class Shop {

    enum Status {
        NEW,
        PAID,
        SHIPPED
    }

    record Line(String article, int quantity, BigDecimal price) {}

    static final class Order {
        long number;
        Status status;
        String note;
        List<Line> lines = new ArrayList<>();
        Map<String, Object> values = new LinkedHashMap<>();
    }

    /** An order that differs with its number, and contains the usual types of the JDK. */
    @SuppressWarnings("JdkObsolete")
    static Order order(int number) {
        Order order = new Order();
        order.number = number;
        order.status = Status.values()[number % 3];
        order.note = number % 2 == 0 ? null : "für Zoë 🙂";
        order.lines.add(new Line("A" + number, number, new BigDecimal("19.90")));
        order.lines.add(new Line("B", -1, BigDecimal.ZERO));
        Instant time = Instant.parse("2026-10-05T10:15:30.123456789Z");
        Object[] values = {
            number,
            Long.MIN_VALUE,
            0.1,
            'é',
            true,
            new byte[] {1, -2},
            new int[] {number, 7},
            new String[] {"a", null},
            BigInteger.TEN.pow(30),
            new UUID(number, 2),
            time,
            Date.from(time),
            LocalDate.of(2024, 2, 29),
            ZonedDateTime.ofInstant(time, ZoneId.of("Europe/Vienna")),
            Duration.ofMillis(number),
            DayOfWeek.FRIDAY,
            Locale.GERMANY,
            Currency.getInstance("EUR"),
            URI.create("urn:order:" + number),
            Optional.of(Status.PAID),
            List.of(1, 2, 3),
            Set.of("only"),
            Map.of("key", Status.SHIPPED),
            Arrays.asList("x", "y"),
            Collections.unmodifiableList(new ArrayList<>(List.of(4L))),
            new LinkedList<>(List.of("l")),
            new ArrayDeque<>(List.of("first", "last")),
            new TreeSet<>(List.of("b", "a")),
            new TreeMap<>(Map.of(2, "two", 1, "one")),
            new HashMap<>(Map.of(new Line("K", 1, BigDecimal.ONE), 1)),
            new ConcurrentHashMap<>(Map.of("c", 3)),
            EnumSet.of(Status.NEW, Status.SHIPPED),
            new EnumMap<>(Map.of(Status.PAID, number))
        };
        for (int i = 0; i < values.length; i++) {
            order.values.put("value " + i, values[i]);
        }
        return order;
    }

    static Object[] arguments(int number) {
        return new Object[] {"label " + number, number, Status.PAID, new Line("arg", number, BigDecimal.TEN)};
    }

    @SupervisedChild("order")
    static class OrderChild implements Child, Stateful<Order> {
        private final List<Object> arguments;
        private Order order = new Order();
        ChildContext context;

        OrderChild(String label, int number, Status status, Line line) {
            arguments = List.of(label, number, status, line);
        }

        @Override
        public void onStart(ChildContext newContext) {
            context = newContext;
        }

        @Override
        public Object onCall(Object message) {
            if (message instanceof Order next) {
                order = next;
                context.checkpoint();
                return true;
            }
            return switch ((String) message) {
                case "state" -> order;
                case "arguments" -> arguments;
                case "refuse" -> throw new UnsupportedOperationException("refused");
                default -> throw new IllegalStateException("told to " + message);
            };
        }

        @Override
        public Order captureState() {
            return order;
        }

        @Override
        public void restoreState(Order state) {
            order = state;
        }
    }

    /** Its state is a simple value, and has a version. */
    @SupervisedChild("till")
    static class TillChild implements Child, Stateful<Long> {
        static volatile int version = 3;

        private long cents;

        @Override
        public Object onCall(Object message) {
            cents += (Long) message;
            return cents;
        }

        @Override
        public Long captureState() {
            return cents;
        }

        @Override
        public void restoreState(Long state) {
            cents = state;
        }

        @Override
        public int stateVersion() {
            return version;
        }

        @Override
        public Long upgradeState(Object state, int from) {
            if (from > version) {
                throw new IllegalStateException("from the future");
            }
            return (Long) state;
        }
    }
}
