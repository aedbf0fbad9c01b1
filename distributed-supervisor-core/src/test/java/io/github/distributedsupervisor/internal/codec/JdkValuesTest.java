package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.sql.Timestamp;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.chrono.HijrahDate;
import java.time.chrono.IsoChronology;
import java.time.chrono.JapaneseDate;
import java.time.temporal.ChronoUnit;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Set;
import java.util.Stack;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.Vector;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The values and collections of the JDK arrive equal and behave the same. */
@SuppressWarnings({"JdkObsolete", "JavaUtilDate", "unchecked", "deprecation", "UnnecessaryStringBuilder"})
class JdkValuesTest {

    private final DefaultCodec codec =
            new DefaultCodec(getClass().getClassLoader(), Set.of(getClass().getPackageName()));

    enum Color {
        RED,
        GREEN {}
    }

    record Box(Object value) {}

    private <T> T copy(T value) {
        return (T) codec.decode(codec.encode(value));
    }

    static List<Object> values() throws UnknownHostException {
        ZonedDateTime early = ZonedDateTime.parse("2026-10-25T02:30+02:00[Europe/Vienna]");
        return List.of(
                early,
                early.withLaterOffsetAtOverlap(),
                early.withZoneSameInstant(ZoneOffset.ofHoursMinutesSeconds(1, 2, 3)),
                early.toOffsetDateTime(),
                early.toOffsetDateTime().toOffsetTime(),
                Instant.MIN,
                Instant.MAX,
                LocalDate.MIN,
                LocalDate.MAX,
                LocalTime.MAX,
                LocalDateTime.MIN,
                OffsetDateTime.MAX,
                Duration.ofSeconds(Long.MIN_VALUE, 1),
                Period.of(-1, 14, 40),
                Year.of(-5),
                YearMonth.of(Year.MAX_VALUE, 2),
                MonthDay.of(2, 29),
                Month.MAY,
                ZoneId.of("UTC+01:00"),
                ZoneOffset.UTC,
                ChronoUnit.DAYS,
                TimeUnit.HOURS,
                RoundingMode.HALF_EVEN,
                MathContext.DECIMAL64,
                JapaneseDate.of(2020, 1, 2),
                HijrahDate.of(1440, 1, 2),
                IsoChronology.INSTANCE,
                Clock.fixed(Instant.EPOCH, ZoneOffset.UTC),
                new Date(-7),
                Timestamp.from(Instant.parse("1969-12-31T23:59:58.123456789Z")),
                java.sql.Date.valueOf("2026-01-02"),
                java.sql.Time.valueOf("01:02:03"),
                GregorianCalendar.from(early.withLaterOffsetAtOverlap()),
                TimeZone.getTimeZone("Asia/Tokyo"),
                TimeZone.getTimeZone("GMT+05:30"),
                Locale.forLanguageTag("sr-Latn-RS-u-nu-arab"),
                new Locale("ja", "JP", "JP"),
                new Locale("a_b", "x"),
                Locale.ROOT,
                Currency.getInstance("JPY"),
                StandardCharsets.UTF_16LE,
                new BigDecimal("1.500"),
                new BigDecimal("-1E+400"),
                BigInteger.TEN.pow(3_000).negate(),
                -0.0,
                Float.NaN,
                (byte) -1,
                (short) -300,
                '\ud800',
                "unpaired \ud800",
                new UUID(-1, 2),
                URI.create("a://b/%C3%A4?c#d"),
                InetAddress.getByAddress("name", new byte[] {127, 0, 0, 1}),
                InetAddress.getByAddress(new byte[16]),
                InetSocketAddress.createUnresolved("name.invalid", 1),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 2),
                BitSet.valueOf(new long[] {5, 0, 1}),
                Optional.empty(),
                Optional.of(Color.GREEN),
                OptionalInt.of(1),
                OptionalLong.empty(),
                OptionalDouble.of(2),
                Map.entry("a", 1),
                new AbstractMap.SimpleEntry<>(null, 1),
                new AbstractMap.SimpleImmutableEntry<>(1, null),
                String.class,
                int.class,
                Color.class,
                List.of(),
                List.of(1),
                List.of(1, "b", 2.0),
                Stream.of(1, null).toList(),
                Set.of(),
                Set.of(1, 2),
                Set.of(1, 2, 3),
                Map.of(),
                Map.of(1, 2),
                Map.of(1, 2, 3, List.of()),
                Arrays.asList(1, null, "c"),
                Arrays.asList(Color.RED, Color.GREEN),
                Collections.emptyList(),
                Collections.emptySet(),
                Collections.emptyMap(),
                Collections.emptySortedSet(),
                Collections.emptySortedMap(),
                Collections.singleton(null),
                Collections.singletonList(1),
                Collections.singletonMap(1, null),
                Collections.nCopies(3, "a"),
                Collections.checkedList(new ArrayList<>(List.of("a")), String.class),
                Collections.checkedMap(new HashMap<>(Map.of("a", 1)), String.class, Integer.class),
                EnumSet.noneOf(Color.class),
                EnumSet.of(Color.GREEN),
                new EnumMap<>(Color.class),
                new EnumMap<>(Map.of(Color.GREEN, 1)));
    }

    static List<Function<List<Integer>, Collection<Integer>>> collections() {
        Comparator<Integer> down = Comparator.reverseOrder();
        return List.of(
                ArrayList::new,
                LinkedList::new,
                ArrayDeque::new,
                Vector::new,
                HashSet::new,
                LinkedHashSet::new,
                TreeSet::new,
                PriorityQueue::new,
                ConcurrentLinkedQueue::new,
                ConcurrentLinkedDeque::new,
                ConcurrentSkipListSet::new,
                CopyOnWriteArrayList::new,
                CopyOnWriteArraySet::new,
                LinkedBlockingQueue::new,
                LinkedBlockingDeque::new,
                LinkedTransferQueue::new,
                PriorityBlockingQueue::new,
                all -> with(new Stack<>(), all),
                all -> with(new ArrayBlockingQueue<>(9), all),
                all -> with(new TreeSet<>(down), all),
                all -> with(new TreeSet<>(Comparator.nullsFirst(down)), all),
                all -> with(new TreeSet<Integer>(Comparator.naturalOrder()), all),
                all -> with(new PriorityQueue<>(down), all),
                all -> with(new ConcurrentSkipListSet<>(down), all),
                all -> with(ConcurrentHashMap.newKeySet(), all),
                all -> with(Collections.newSetFromMap(new TreeMap<>(down)), all),
                all -> with(Collections.asLifoQueue(new ArrayDeque<>()), all),
                all -> Collections.synchronizedCollection(new ArrayDeque<>(all)),
                all -> Collections.synchronizedList(new ArrayList<>(all)),
                all -> Collections.synchronizedList(new LinkedList<>(all)),
                all -> Collections.synchronizedSet(new LinkedHashSet<>(all)),
                all -> Collections.synchronizedSortedSet(new TreeSet<>(all)),
                all -> Collections.synchronizedNavigableSet(new TreeSet<>(all)));
    }

    private static Collection<Integer> with(Collection<Integer> empty, List<Integer> all) {
        empty.addAll(all);
        return empty;
    }

    static List<Map<String, Integer>> maps() {
        return List.of(
                new HashMap<>(),
                new LinkedHashMap<>(),
                new LinkedHashMap<>(4, .75f, true),
                new TreeMap<>(),
                new TreeMap<>(String.CASE_INSENSITIVE_ORDER),
                new TreeMap<>(String.CASE_INSENSITIVE_ORDER.reversed()),
                new Hashtable<>(),
                new ConcurrentHashMap<>(),
                new ConcurrentSkipListMap<>(Comparator.<String>reverseOrder()),
                Collections.synchronizedMap(new LinkedHashMap<>(4, .75f, true)),
                Collections.synchronizedSortedMap(new TreeMap<>()),
                Collections.synchronizedNavigableMap(new TreeMap<>()));
    }

    static Stream<Arguments> eachValue() throws UnknownHostException {
        return values().stream().map(Arguments::of);
    }

    @ParameterizedTest
    @MethodSource("eachValue")
    void valueArrivesEqual(Object value) {
        assertThat(copy(value)).isEqualTo(value).hasSameClassAs(value);
        assertThat(copy(new Box(List.of(value, value)))).isEqualTo(new Box(List.of(value, value)));
    }

    @ParameterizedTest
    @MethodSource("collections")
    void collectionBehavesTheSame(Function<List<Integer>, Collection<Integer>> make) {
        Collection<Integer> original = make.apply(List.of(3, 1, 4, 2));
        Collection<Integer> copy = copy(original);

        assertThat(copy.add(0)).isEqualTo(original.add(0));
        assertThat(copy.add(3)).isEqualTo(original.add(3));

        assertThat(copy).hasSameClassAs(original);
        assertThat(copy.toArray()).isEqualTo(original.toArray());
    }

    @ParameterizedTest
    @MethodSource("maps")
    void mapBehavesTheSame(Map<String, Integer> original) {
        List.of("c", "a", "b").forEach(key -> original.put(key, 1));
        Map<String, Integer> copy = copy(original);

        for (String key : List.of("c", "A")) {
            assertThat(copy.put(key, 2)).isEqualTo(original.put(key, 2));
        }

        assertThat(copy).hasSameClassAs(original).hasToString(original.toString());
    }

    static Stream<Object> views() {
        List<Integer> list = new ArrayList<>(List.of(3, 1, 4, 2));
        TreeMap<Integer, String> sorted = new TreeMap<>(Map.of(1, "a", 2, "b", 3, "c"));
        Stream<Object> ofMaps = Stream.of(
                        new HashMap<>(sorted),
                        new LinkedHashMap<>(sorted.descendingMap()),
                        new ConcurrentHashMap<>(sorted),
                        new ConcurrentSkipListMap<>(sorted),
                        new Hashtable<>(sorted),
                        Map.of(1, "a"),
                        Collections.unmodifiableMap(sorted),
                        Collections.synchronizedMap(sorted),
                        sorted.headMap(3),
                        sorted)
                .flatMap(map -> Stream.of(
                        map.keySet(),
                        map.values(),
                        map.entrySet(),
                        map.entrySet().iterator().next()));
        return Stream.concat(
                ofMaps,
                Stream.of(
                        list.subList(1, 3),
                        new LinkedList<>(list).subList(1, 3),
                        new CopyOnWriteArrayList<>(list).subList(1, 3),
                        List.copyOf(list).subList(1, 3),
                        Arrays.asList(1, 2, 3).subList(1, 3),
                        Collections.unmodifiableList(list).subList(1, 3),
                        new EnumMap<>(Map.of(Color.RED, 1)).entrySet(),
                        new TreeSet<>(list).descendingSet(),
                        new TreeSet<>(list).headSet(3),
                        sorted.descendingMap(),
                        sorted.descendingKeySet(),
                        sorted.tailMap(2),
                        sorted.firstEntry()));
    }

    @ParameterizedTest
    @MethodSource("views")
    void viewArrivesWithItsElementsInOrder(Object view) {
        Object copy = copy(view);

        assertThat(copy).hasToString(view.toString());
        if (view instanceof Set || view instanceof List || view instanceof Map || view instanceof Map.Entry) {
            assertThat(copy).isEqualTo(view);
        }
    }

    @Test
    void viewDoesNotTakeTheWholeCollectionAlong() {
        List<Integer> many = IntStream.range(0, 10_000).boxed().collect(Collectors.toCollection(ArrayList::new));

        assertThat(codec.encode(many.subList(0, 2))).hasSizeLessThan(50);
    }

    @Test
    void viewBesideItsMapIsRefused() {
        Map<String, Integer> map = new HashMap<>();

        assertThatThrownBy(() -> codec.encode(List.of(map.keySet(), map)))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContaining("copy the view");
    }

    @Test
    void unmodifiableWrapperStillFollowsItsCollection() {
        TreeSet<Integer> set = new TreeSet<>();
        TreeMap<Integer, Integer> map = new TreeMap<>();
        List<Integer> list = new ArrayList<>();
        List<Object> copy = copy(List.of(
                Collections.unmodifiableCollection(set),
                Collections.unmodifiableSet(set),
                Collections.unmodifiableSortedSet(set),
                Collections.unmodifiableNavigableSet(set),
                Collections.unmodifiableList(list),
                Collections.unmodifiableMap(map),
                Collections.unmodifiableSortedMap(map),
                Collections.unmodifiableNavigableMap(map),
                set,
                list,
                map));

        ((Set<Integer>) copy.get(8)).add(1);
        ((List<Integer>) copy.get(9)).add(1);
        ((Map<Integer, Integer>) copy.get(10)).put(1, 1);

        for (Object wrapper : copy.subList(0, 8)) {
            Collection<?> elements = wrapper instanceof Map<?, ?> each ? each.keySet() : (Collection<?>) wrapper;
            assertThat(elements).hasSize(1);
            assertThatThrownBy(elements::clear).isInstanceOf(UnsupportedOperationException.class);
        }
    }

    @Test
    void boundsAndDefaultsAreKept() {
        assertThat(copy(new ArrayBlockingQueue<>(3, false, List.of(1))).remainingCapacity())
                .isEqualTo(2);
        assertThat(copy(new LinkedBlockingDeque<>(3)).remainingCapacity()).isEqualTo(3);
        Properties defaults = new Properties();
        defaults.setProperty("a", "b");
        assertThat(copy(new Properties(defaults)).getProperty("a")).isEqualTo("b");
        IdentityHashMap<Object, Integer> byIdentity = new IdentityHashMap<>();
        byIdentity.put(new Box(1), 1);
        byIdentity.put(new Box(1), 2);
        assertThat(copy(byIdentity)).hasSize(2);
    }

    static Stream<Object> holders() {
        LongAdder sum = new LongAdder();
        sum.add(7);
        DoubleAdder amount = new DoubleAdder();
        amount.add(0.5);
        return Stream.of(
                new AtomicInteger(1),
                new AtomicLong(2),
                new AtomicBoolean(true),
                new AtomicReference<>(new Box(3)),
                new AtomicIntegerArray(new int[] {4}),
                new AtomicLongArray(new long[] {5}),
                new AtomicReferenceArray<>(new String[] {"6"}),
                sum,
                amount,
                new StringBuilder("a"),
                new StringBuffer("b"),
                IntStream.of(1, 2).summaryStatistics(),
                LongStream.empty().summaryStatistics(),
                DoubleStream.of(1.5).summaryStatistics(),
                new IllegalStateException("told"));
    }

    @ParameterizedTest
    @MethodSource("holders")
    void holderKeepsItsValue(Object holder) {
        assertThat(copy(new Box(holder)).value()).hasSameClassAs(holder).hasToString(holder.toString());
    }

    @Test
    void arraysKeepTheirTypes() {
        for (Object array : List.of(
                new byte[] {1},
                new long[][] {{1}, null},
                new String[] {"a", null},
                new Color[][] {{Color.GREEN}},
                new Box[] {new Box(1)},
                new Object[0])) {
            assertThat(copy(array)).isEqualTo(array).hasSameClassAs(array);
        }
    }
}
