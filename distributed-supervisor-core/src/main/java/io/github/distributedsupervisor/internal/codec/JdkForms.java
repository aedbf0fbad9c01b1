package io.github.distributedsupervisor.internal.codec;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.MathContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.Charset;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.chrono.ChronoLocalDate;
import java.time.chrono.Chronology;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.Deque;
import java.util.DoubleSummaryStatistics;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.IdentityHashMap;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Stack;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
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
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.fory.reflect.FieldAccessor;
import org.jspecify.annotations.Nullable;

/**
 * The values of the JDK that are not left to Fory: those that it changes or refuses, and the containers, for whose
 * elements it would need the classes. The first form that takes a class counts.
 */
@SuppressWarnings({"unchecked", "rawtypes", "NullAway", "JdkObsolete", "JavaUtilDate"}) // parts are untyped
final class JdkForms {

    private static final String ARRAY = "array";

    private static final Object[] NONE = {};
    private static final Map<String, JdkForm> FORMS = new LinkedHashMap<>();

    private static final ClassValue<Map<String, FieldAccessor>> FIELDS = new ClassValue<>() {
        @Override
        protected Map<String, FieldAccessor> computeValue(Class<?> type) {
            Map<String, FieldAccessor> fields = new HashMap<>();
            for (Class<?> each = type; each != null; each = each.getSuperclass()) {
                for (Field field : each.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers())) {
                        fields.putIfAbsent(field.getName(), FieldAccessor.createAccessor(field));
                    }
                }
            }
            return fields;
        }
    };

    static {
        mutableCollections();
        immutableCollections();
        wrappers();
        views();
        holders();
        values();
    }

    private JdkForms() {}

    static @Nullable JdkForm of(Class<?> type) {
        return FORMS.values().stream()
                .filter(form -> form.takes().test(type))
                .findFirst()
                .orElse(null);
    }

    static JdkForm named(String name) {
        JdkForm form = FORMS.get(name);
        if (form == null) {
            throw new Unfit("this node does not know values of the kind '" + name + "'; upgrade it");
        }
        return form;
    }

    /** The memory that a form takes for its elements before it has them. */
    static long bytesReservedBy(JdkForm form, Object[] parts) {
        boolean reserves = form.name().equals(ARRAY) || form.name().equals("ArrayBlockingQueue");
        return reserves ? 4L * (Integer) parts[parts.length - 1] : 0;
    }

    /** An empty container like that of a form, which takes any elements. */
    static Object plain(JdkForm form) {
        String name = form.name().toLowerCase(Locale.ROOT);
        if (name.contains("map") || name.equals("hashtable") || name.equals("properties")) {
            return new LinkedHashMap<>();
        }
        return name.contains("set") ? new LinkedHashSet<>() : new ArrayList<>();
    }

    private static void mutableCollections() {
        add(
                ARRAY,
                Object[].class::isAssignableFrom,
                array -> parts(array.getClass().getComponentType(), Array.getLength(array)),
                parts -> Array.newInstance((Class<?>) parts[0], (Integer) parts[1]),
                true);
        Stream.<Supplier<?>>of(
                        ArrayList::new,
                        LinkedList::new,
                        ArrayDeque::new,
                        Vector::new,
                        Stack::new,
                        HashSet::new,
                        LinkedHashSet::new,
                        HashMap::new,
                        IdentityHashMap::new,
                        Hashtable::new,
                        ConcurrentHashMap::new,
                        ConcurrentLinkedQueue::new,
                        ConcurrentLinkedDeque::new,
                        LinkedTransferQueue::new,
                        CopyOnWriteArrayList::new,
                        CopyOnWriteArraySet::new)
                .forEach(empty -> filled(empty.get().getClass(), value -> NONE, parts -> empty.get()));
        filled(
                LinkedHashMap.class,
                map -> inside(map, "accessOrder"),
                p -> new LinkedHashMap(16, .75f, (Boolean) p[0]));
        filled(Properties.class, map -> inside(map, "defaults"), parts -> new Properties((Properties) parts[0]));
        filled(EnumMap.class, map -> inside(map, "keyType"), parts -> new EnumMap((Class) parts[0]));
        add(
                "EnumSet",
                EnumSet.class::isAssignableFrom,
                set -> inside(set, "elementType"),
                parts -> EnumSet.noneOf((Class) parts[0]),
                true);
        sorted(TreeSet.class, TreeSet::comparator, TreeSet::new);
        sorted(TreeMap.class, TreeMap::comparator, TreeMap::new);
        sorted(ConcurrentSkipListSet.class, ConcurrentSkipListSet::comparator, ConcurrentSkipListSet::new);
        sorted(ConcurrentSkipListMap.class, ConcurrentSkipListMap::comparator, ConcurrentSkipListMap::new);
        sorted(PriorityQueue.class, PriorityQueue::comparator, PriorityQueue::new);
        sorted(PriorityBlockingQueue.class, PriorityBlockingQueue::comparator, by -> new PriorityBlockingQueue(11, by));
        filled(LinkedBlockingQueue.class, JdkForms::capacity, parts -> new LinkedBlockingQueue((Integer) parts[0]));
        filled(LinkedBlockingDeque.class, JdkForms::capacity, parts -> new LinkedBlockingDeque((Integer) parts[0]));
        filled(ArrayBlockingQueue.class, JdkForms::capacity, parts -> new ArrayBlockingQueue((Integer) parts[0]));
    }

    private static Object[] capacity(BlockingQueue<?> queue) {
        return parts(queue.size() + queue.remainingCapacity());
    }

    private static void immutableCollections() {
        Predicate<Class<?>> immutable = nameBegins("java.util.ImmutableCollections$");
        add("List.of", is(List.of(1).getClass()), JdkForm::elementsOf, List::of, false);
        // these can contain null, if a stream has made them
        add(
                "toList",
                immutable.and(a(List.class)),
                JdkForm::elementsOf,
                all -> Stream.of(all).toList(),
                false);
        add("Set.of", immutable.and(a(Set.class)), JdkForm::elementsOf, Set::of, false);
        add(
                "Map.of",
                immutable.and(a(Map.class)),
                JdkForm::elementsOf,
                all -> Map.ofEntries(IntStream.range(0, all.length / 2)
                        .mapToObj(i -> Map.entry(all[2 * i], all[2 * i + 1]))
                        .toArray(Map.Entry[]::new)),
                false);
        add(
                "asList",
                is(Arrays.asList().getClass()),
                list -> inside(list, "a"),
                p -> Arrays.asList((Object[]) p[0]),
                false);
        Stream.<Function<Object[], Object>>of(
                        all -> Collections.singletonList(all[0]),
                        all -> Collections.singleton(all[0]),
                        all -> Collections.singletonMap(all[0], all[1]))
                .forEach(make -> made(make.apply(new Object[2]).getClass(), JdkForm::elementsOf, make));
        made(
                Collections.nCopies(1, 1).getClass(),
                list -> inside(list, "n", "element"),
                parts -> Collections.nCopies((Integer) parts[0], parts[1]));
        for (Object constant : List.of(
                Collections.emptyList(),
                Collections.emptySet(),
                Collections.emptyMap(),
                Collections.emptyNavigableSet(),
                Collections.emptyNavigableMap(),
                String.CASE_INSENSITIVE_ORDER,
                Collections.reverseOrder())) {
            made(constant.getClass(), value -> NONE, parts -> constant);
        }
        made(
                Collections.reverseOrder(String.CASE_INSENSITIVE_ORDER).getClass(),
                order -> parts(((Comparator<?>) order).reversed()),
                parts -> Collections.reverseOrder((Comparator<?>) parts[0]));
    }

    /** A wrapper is written with what it wraps, so that both still share their elements when they are read. */
    private static void wrappers() {
        wrapper(
                new ArrayList<>(),
                "c",
                (Function<Collection, ?>) Collections::unmodifiableCollection,
                Collections::synchronizedCollection);
        wrapper(
                new ArrayList<>(),
                "c",
                (Function<List, ?>) Collections::unmodifiableList,
                Collections::synchronizedList);
        wrapper(
                new LinkedList<>(),
                "c",
                (Function<List, ?>) Collections::unmodifiableList,
                Collections::synchronizedList);
        wrapper(new HashSet<>(), "c", (Function<Set, ?>) Collections::unmodifiableSet, Collections::synchronizedSet);
        wrapper(
                new TreeSet<>(),
                "c",
                (Function<SortedSet, ?>) Collections::unmodifiableSortedSet,
                Collections::synchronizedSortedSet);
        wrapper(
                new TreeSet<>(),
                "c",
                (Function<NavigableSet, ?>) Collections::unmodifiableNavigableSet,
                Collections::synchronizedNavigableSet);
        wrapper(new HashMap<>(), "m", (Function<Map, ?>) Collections::unmodifiableMap, Collections::synchronizedMap);
        wrapper(
                new TreeMap<>(),
                "m",
                (Function<SortedMap, ?>) Collections::unmodifiableSortedMap,
                Collections::synchronizedSortedMap);
        wrapper(
                new TreeMap<>(),
                "m",
                (Function<NavigableMap, ?>) Collections::unmodifiableNavigableMap,
                Collections::synchronizedNavigableMap);
        wrapper(new ArrayDeque<>(), "q", (Function<Deque, ?>) Collections::asLifoQueue);
        made(
                ConcurrentHashMap.KeySetView.class,
                keys -> keys.getMappedValue() == null
                        ? parts(new LinkedHashSet<>(keys)) // only a view
                        : parts(keys.getMap(), keys.getMappedValue()),
                parts -> parts.length == 1 ? parts[0] : ((ConcurrentHashMap) parts[0]).keySet(parts[1]));
        add(
                "SetFromMap",
                is(Collections.newSetFromMap(new HashMap<>()).getClass()),
                set -> inside(set, "m"),
                parts -> setFromMap((Map<Object, Boolean>) parts[0]),
                false);
    }

    @SafeVarargs
    private static <T> void wrapper(T sample, String field, Function<T, ?>... wraps) {
        for (Function<T, ?> wrap : wraps) {
            made(wrap.apply(sample).getClass(), value -> inside(value, field), parts -> wrap.apply((T) parts[0]));
        }
    }

    private static Set<Object> setFromMap(Map<Object, Boolean> map) {
        Object[] entries = JdkForm.elementsOf(map);
        map.clear(); // the JDK wraps only an empty map
        Set<Object> set = Collections.newSetFromMap(map);
        JdkForm.fill(map, entries);
        return set;
    }

    /** A view, such as {@code keySet()} or {@code subList}, arrives as a collection of its own. */
    private static void views() {
        Predicate<Class<?>> view = nameBegins("java.util.")
                .and(type -> type.getEnclosingClass() != null || type.getName().contains("ReverseOrder"))
                .and(nameBegins("java.util.Collections$Checked").negate());
        add("list view", view.and(a(List.class)), list -> NONE, parts -> new ArrayList<>(), true);
        add(
                "sorted set view",
                view.and(a(SortedSet.class)),
                set -> parts(((SortedSet<?>) set).comparator()),
                parts -> new TreeSet<>((Comparator<?>) parts[0]),
                true);
        add("set view", view.and(a(Set.class)), set -> NONE, parts -> new LinkedHashSet<>(), true);
        add("view", view.and(a(Collection.class)), all -> NONE, parts -> new ArrayList<>(), true);
        add(
                "sorted map view",
                view.and(a(SortedMap.class)),
                map -> parts(((SortedMap<?, ?>) map).comparator()),
                parts -> new TreeMap<>((Comparator<?>) parts[0]),
                true);
        add("map view", view.and(a(Map.class)), map -> NONE, parts -> new LinkedHashMap<>(), true);
    }

    /** The map of which a value is a view; null when it is none. */
    static @Nullable Object mapBehind(JdkForm form, Object value) {
        if (value instanceof ConcurrentHashMap.KeySetView<?, ?> keys) {
            return keys.getMappedValue() == null ? keys.getMap() : null;
        }
        if (form.name().endsWith("view")) {
            for (FieldAccessor field : FIELDS.get(value.getClass()).values()) {
                if (Map.class.isAssignableFrom(field.getField().getType()) && field.get(value) != null) {
                    return field.get(value);
                }
            }
        }
        return null;
    }

    private static void holders() {
        Function<Object, Object[]> entry = value -> parts(((Map.Entry) value).getKey(), ((Map.Entry) value).getValue());
        made(AbstractMap.SimpleEntry.class, entry, parts -> new AbstractMap.SimpleEntry<>(parts[0], parts[1]));
        add("Map.entry", is(Map.entry(1, 1).getClass()), entry, parts -> Map.entry(parts[0], parts[1]), false);
        add(
                "entry",
                nameBegins("java.util.").or(nameBegins("jdk.internal.util.")).and(a(Map.Entry.class)),
                entry,
                parts -> new AbstractMap.SimpleImmutableEntry<>(parts[0], parts[1]),
                false);
        made(Optional.class, value -> parts(value.orElse(null)), parts -> Optional.ofNullable(parts[0]));
        made(AtomicReference.class, value -> parts(value.get()), parts -> new AtomicReference<>(parts[0]));
        made(
                AtomicReferenceArray.class,
                all -> IntStream.range(0, all.length()).mapToObj(all::get).toArray(),
                AtomicReferenceArray::new);
        made(AtomicIntegerArray.class, all -> inside(all, "array"), parts -> new AtomicIntegerArray((int[]) parts[0]));
        made(AtomicLongArray.class, all -> inside(all, "array"), parts -> new AtomicLongArray((long[]) parts[0]));
        made(LongAdder.class, sum -> parts(sum.sum()), parts -> {
            LongAdder sum = new LongAdder();
            sum.add((Long) parts[0]);
            return sum;
        });
        made(DoubleAdder.class, sum -> parts(sum.sum()), parts -> {
            DoubleAdder sum = new DoubleAdder();
            sum.add((Double) parts[0]);
            return sum;
        });
        made(
                IntSummaryStatistics.class,
                all -> parts(all.getCount(), all.getMin(), all.getMax(), all.getSum()),
                p -> new IntSummaryStatistics((Long) p[0], (Integer) p[1], (Integer) p[2], (Long) p[3]));
        made(
                LongSummaryStatistics.class,
                all -> parts(all.getCount(), all.getMin(), all.getMax(), all.getSum()),
                p -> new LongSummaryStatistics((Long) p[0], (Long) p[1], (Long) p[2], (Long) p[3]));
        made(
                DoubleSummaryStatistics.class,
                all -> parts(all.getCount(), all.getMin(), all.getMax(), all.getSum()),
                p -> new DoubleSummaryStatistics((Long) p[0], (Double) p[1], (Double) p[2], (Double) p[3]));
    }

    private static void values() {
        made(
                ZonedDateTime.class,
                time -> parts(time.toLocalDateTime(), time.getOffset(), time.getZone()),
                parts -> ZonedDateTime.ofInstant((LocalDateTime) parts[0], (ZoneOffset) parts[1], (ZoneId) parts[2]));
        made(ZoneId.of("UTC").getClass(), zone -> parts(zone.getId()), parts -> ZoneId.of((String) parts[0]));
        add(
                "ChronoLocalDate",
                nameBegins("java.time.chrono.").and(a(ChronoLocalDate.class)),
                date -> parts(((ChronoLocalDate) date).getChronology(), ((ChronoLocalDate) date).toEpochDay()),
                parts -> ((Chronology) parts[0]).dateEpochDay((Long) parts[1]),
                false);
        text(Chronology.class, Chronology::getId, Chronology::of);
        text(Charset.class, Charset::name, Charset::forName);
        text(MathContext.class, MathContext::toString, MathContext::new);
        add(
                "TimeZone",
                nameBegins("sun.util.calendar.ZoneInfo"),
                zone -> parts(((TimeZone) zone).getID(), shiftOf((TimeZone) zone)),
                JdkForms::timeZone,
                false);
        made(
                GregorianCalendar.class,
                time -> parts(
                        time.getTimeZone(),
                        time.getGregorianChange(),
                        time.getFirstDayOfWeek(),
                        time.getMinimalDaysInFirstWeek(),
                        time.isLenient(),
                        time.getTimeInMillis()),
                JdkForms::calendar);
        made(
                Locale.class,
                locale -> Locale.forLanguageTag(locale.toLanguageTag()).equals(locale)
                        ? parts(locale.toLanguageTag())
                        : parts(locale.getLanguage(), locale.getCountry(), locale.getVariant()),
                JdkForms::locale);
        add(
                "InetAddress",
                nameBegins("java.net.Inet").and(a(InetAddress.class)),
                // toString, because getHostName would ask the name service
                address -> parts(address.toString().split("/", -1)[0], ((InetAddress) address).getAddress()),
                parts -> address((String) parts[0], (byte[]) parts[1]),
                false);
        made(
                InetSocketAddress.class,
                socket -> parts(socket.isUnresolved() ? socket.getHostString() : socket.getAddress(), socket.getPort()),
                parts -> parts[0] instanceof String host
                        ? InetSocketAddress.createUnresolved(host, (Integer) parts[1])
                        : new InetSocketAddress((InetAddress) parts[0], (Integer) parts[1]));
    }

    @SuppressWarnings("deprecation") // Locale.of needs Java 19
    private static Locale locale(Object[] parts) {
        return parts.length == 1
                ? Locale.forLanguageTag((String) parts[0])
                : new Locale((String) parts[0], (String) parts[1], (String) parts[2]);
    }

    /** Not the offset itself, so that a zone follows the rules of the JDK that reads it. */
    private static int shiftOf(TimeZone zone) {
        return zone.getRawOffset() - TimeZone.getTimeZone(zone.getID()).getRawOffset();
    }

    private static TimeZone timeZone(Object[] parts) {
        TimeZone zone = TimeZone.getTimeZone((String) parts[0]);
        zone.setID((String) parts[0]);
        zone.setRawOffset(zone.getRawOffset() + (Integer) parts[1]);
        return zone;
    }

    private static Calendar calendar(Object[] parts) {
        GregorianCalendar time = new GregorianCalendar((TimeZone) parts[0]);
        time.setGregorianChange((Date) parts[1]);
        time.setFirstDayOfWeek((Integer) parts[2]);
        time.setMinimalDaysInFirstWeek((Integer) parts[3]);
        time.setLenient((Boolean) parts[4]);
        time.setTimeInMillis((Long) parts[5]);
        return time;
    }

    private static InetAddress address(String host, byte[] address) {
        try {
            return InetAddress.getByAddress(host.isEmpty() ? null : host, address);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("an address has " + address.length + " bytes", e);
        }
    }

    private static <T> void text(Class<T> type, Function<T, String> text, Function<String, T> parse) {
        add(
                type.getSimpleName(),
                a(type).and(Layout::isOfJdk),
                value -> parts(text.apply((T) value)),
                parts -> parse.apply((String) parts[0]),
                false);
    }

    private static <T> void sorted(Class<T> type, Function<T, Comparator> order, Function<Comparator, T> make) {
        filled(type, value -> parts(order.apply(value)), parts -> make.apply((Comparator) parts[0]));
    }

    private static <T> void filled(Class<T> type, Function<? super T, Object[]> parts, Function<Object[], ?> make) {
        add(type.getSimpleName(), is(type), value -> parts.apply((T) value), make::apply, true);
    }

    private static <T> void made(Class<T> type, Function<? super T, Object[]> parts, Function<Object[], ?> make) {
        add(type.getSimpleName(), is(type), value -> parts.apply((T) value), make::apply, false);
    }

    private static void add(
            String name,
            Predicate<Class<?>> takes,
            Function<Object, Object[]> parts,
            Function<Object[], Object> make,
            boolean filled) {
        if (FORMS.put(name, new JdkForm(name, takes, parts, make, filled)) != null) {
            throw new IllegalStateException("two forms are named " + name);
        }
    }

    private static Predicate<Class<?>> is(Class<?> type) {
        return type::equals;
    }

    private static Predicate<Class<?>> a(Class<?> type) {
        return type::isAssignableFrom;
    }

    private static Predicate<Class<?>> nameBegins(String prefix) {
        return type -> type.getName().startsWith(prefix);
    }

    private static Object[] parts(Object first, Object... more) {
        Object[] parts = new Object[1 + more.length];
        parts[0] = first;
        System.arraycopy(more, 0, parts, 1, more.length);
        return parts;
    }

    /** The values of private fields, for what a class does not tell otherwise. */
    private static Object[] inside(Object value, String... names) {
        Map<String, FieldAccessor> fields = FIELDS.get(value.getClass());
        return Stream.of(names).map(name -> fields.get(name).get(value)).toArray();
    }
}
