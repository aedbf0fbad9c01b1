package io.github.distributedsupervisor.internal.codec;

import static io.github.distributedsupervisor.internal.codec.JdkForms.ARRAY;
import static io.github.distributedsupervisor.internal.codec.JdkForms.NONE;
import static io.github.distributedsupervisor.internal.codec.JdkForms.a;
import static io.github.distributedsupervisor.internal.codec.JdkForms.add;
import static io.github.distributedsupervisor.internal.codec.JdkForms.filled;
import static io.github.distributedsupervisor.internal.codec.JdkForms.inside;
import static io.github.distributedsupervisor.internal.codec.JdkForms.is;
import static io.github.distributedsupervisor.internal.codec.JdkForms.made;
import static io.github.distributedsupervisor.internal.codec.JdkForms.nameBegins;
import static io.github.distributedsupervisor.internal.codec.JdkForms.parts;

import java.lang.reflect.Array;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Stack;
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
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The {@link JdkForm}s of arrays, collections and maps. */
@SuppressWarnings({"unchecked", "rawtypes", "NullAway", "JdkObsolete", "JavaUtilDate"}) // parts are untyped
final class CollectionForms {

    private CollectionForms() {}

    static void addAll() {
        mutableCollections();
        immutableCollections();
        wrappers();
        views();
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
        filled(
                LinkedBlockingQueue.class,
                CollectionForms::capacity,
                parts -> new LinkedBlockingQueue((Integer) parts[0]));
        filled(
                LinkedBlockingDeque.class,
                CollectionForms::capacity,
                parts -> new LinkedBlockingDeque((Integer) parts[0]));
        filled(
                ArrayBlockingQueue.class,
                CollectionForms::capacity,
                parts -> new ArrayBlockingQueue((Integer) parts[0]));
    }

    private static <T> void sorted(Class<T> type, Function<T, Comparator> order, Function<Comparator, T> make) {
        filled(type, value -> parts(order.apply(value)), parts -> make.apply((Comparator) parts[0]));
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
}
