package io.github.distributedsupervisor.internal.codec;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;

/** Decides which classes may be instantiated from bytes that come from the network. */
public final class AllowedTypes {

    private static final Set<String> JDK_PACKAGES = Set.of("java.time", "java.math");

    private static final Set<String> JDK_CLASSES = Set.of(
            "java.lang.String",
            "java.lang.Boolean",
            "java.lang.Character",
            "java.lang.Byte",
            "java.lang.Short",
            "java.lang.Integer",
            "java.lang.Long",
            "java.lang.Float",
            "java.lang.Double",
            "java.lang.Object",
            "java.lang.Enum",
            "java.lang.Record",
            "java.lang.Number",
            "java.util.UUID",
            "java.util.Optional",
            "java.util.OptionalInt",
            "java.util.OptionalLong",
            "java.util.OptionalDouble",
            "java.util.Locale",
            "java.util.Currency",
            "java.util.Date",
            "java.util.BitSet",
            "java.util.ArrayList",
            "java.util.LinkedList",
            "java.util.ArrayDeque",
            "java.util.PriorityQueue",
            "java.util.HashMap",
            "java.util.LinkedHashMap",
            "java.util.TreeMap",
            "java.util.EnumMap",
            "java.util.HashSet",
            "java.util.LinkedHashSet",
            "java.util.TreeSet",
            "java.util.EnumSet",
            "java.util.RegularEnumSet",
            "java.util.JumboEnumSet",
            "java.util.Arrays$ArrayList",
            "java.util.concurrent.ConcurrentHashMap",
            "java.util.concurrent.ConcurrentSkipListMap",
            "java.util.concurrent.ConcurrentSkipListSet",
            "java.util.concurrent.CopyOnWriteArrayList",
            "java.util.concurrent.CopyOnWriteArraySet",
            "java.net.URI");

    /** Interfaces that occur as element types of arrays, for example in {@code Arrays.asList(1, "b")}. */
    private static final Set<String> JDK_INTERFACES = Set.of(
            "java.io.Serializable",
            "java.lang.CharSequence",
            "java.lang.Comparable",
            "java.lang.constant.Constable",
            "java.lang.constant.ConstantDesc",
            "java.util.Collection",
            "java.util.List",
            "java.util.Map",
            "java.util.Set");

    private static final Set<String> JDK_PREFIXES =
            Set.of("java.util.ImmutableCollections$", "java.util.Collections$", "java.util.CollSer");

    /** Besides these, format 7 has forms of its own for containers and some values, and never names their classes. */
    private static final Set<String> SINCE_FORMAT_7 = Set.of(
            "java.lang.Class",
            "java.lang.Cloneable",
            "java.lang.Iterable",
            "java.lang.StackTraceElement",
            "java.lang.StringBuilder",
            "java.lang.StringBuffer",
            "java.net.InetAddress",
            "java.nio.charset.Charset",
            "java.sql.Date",
            "java.sql.Time",
            "java.sql.Timestamp",
            "java.time.chrono.ChronoLocalDate",
            "java.time.chrono.IsoEra",
            "java.time.format.FormatStyle",
            "java.time.format.TextStyle",
            "java.time.temporal.ChronoField",
            "java.time.temporal.ChronoUnit",
            "java.time.temporal.Temporal",
            "java.time.temporal.TemporalAccessor",
            "java.time.temporal.TemporalAmount",
            "java.util.AbstractCollection",
            "java.util.AbstractList",
            "java.util.AbstractMap",
            "java.util.AbstractSet",
            "java.util.Calendar",
            "java.util.Comparators$NaturalOrderComparator",
            "java.util.Comparators$NullComparator",
            "java.util.Deque",
            "java.util.Map$Entry",
            "java.util.Queue",
            "java.util.SortedMap",
            "java.util.SortedSet",
            "java.util.concurrent.TimeUnit",
            "java.util.concurrent.atomic.AtomicBoolean",
            "java.util.concurrent.atomic.AtomicInteger",
            "java.util.concurrent.atomic.AtomicLong",
            "java.util.concurrent.atomic.AtomicReference",
            "java.util.concurrent.atomic.LongAdder",
            "kotlin.Pair",
            "kotlin.Triple",
            "kotlin.Unit",
            "kotlin.collections.EmptyList",
            "kotlin.collections.EmptyMap",
            "kotlin.collections.EmptySet");

    private static final int MANY = 10_000;

    private final Set<String> packages;
    private final Predicate<String> more;
    private final ConcurrentMap<String, Boolean> cache = new ConcurrentHashMap<>();

    /** What the earlier format allows.  */
    AllowedTypes(Set<String> packages) {
        this(new ConcurrentSkipListSet<>(packages), name -> false);
    }

    public static AllowedTypes ofFormat7(Set<String> packages) {
        return new AllowedTypes(new ConcurrentSkipListSet<>(packages), SINCE_FORMAT_7::contains);
    }

    AllowedTypes withWebValues() {
        return new AllowedTypes(packages, more.or(WebValues::includes));
    }

    /** Adds a package, also for the copy {@linkplain #withWebValues with web values}. */
    void allow(String packageName) {
        packages.add(packageName);
    }

    /** Whether one allowed package, with its subpackages, has both a class and one of the others. */
    boolean sharesPackage(Class<?> type, List<Class<?>> others) {
        return packages.stream()
                .filter(each -> isWithin(type.getPackageName(), each))
                .anyMatch(each -> others.stream().anyMatch(other -> isWithin(other.getPackageName(), each)));
    }

    private static boolean isWithin(String packageName, String parent) {
        return packageName.equals(parent) || packageName.startsWith(parent + ".");
    }

    private AllowedTypes(Set<String> packages, Predicate<String> more) {
        this.packages = packages;
        this.more = more;
    }

    public boolean allows(String className) {
        Boolean known = cache.get(className);
        if (known == null) {
            known = decide(className);
            if (known && cache.size() < MANY) {
                cache.put(
                        className, true); // limited, because the names come from the network and could fill the memory
            }
        }
        return known;
    }

    /**
     * For an array, decides about its element type: {@code [[Ljava.lang.String;} counts as {@code java.lang.String}.
     */
    private boolean decide(String className) {
        if (!className.startsWith("[")) {
            return decideOnClass(className);
        }
        String element = className.substring(className.lastIndexOf('[') + 1);
        return switch (element) {
            case "Z", "C", "B", "S", "I", "J", "F", "D" -> true;
            default ->
                element.startsWith("L")
                        && element.endsWith(";")
                        && decideOnClass(element.substring(1, element.length() - 1));
        };
    }

    private boolean decideOnClass(String name) {
        if (JDK_CLASSES.contains(name) || more.test(name) || JDK_INTERFACES.contains(name)) {
            return true;
        }
        int dot = name.lastIndexOf('.');
        String packageName = dot < 0 ? "" : name.substring(0, dot);
        if (JDK_PACKAGES.contains(packageName) || JDK_PREFIXES.stream().anyMatch(name::startsWith)) {
            return true;
        }
        return packages.stream().anyMatch(each -> isWithin(packageName, each));
    }
}
