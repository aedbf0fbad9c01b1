package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.codec.Layout.Member;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transport.AllowedTypes;
import io.github.distributedsupervisor.internal.transport.Refusals;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.apache.fory.resolver.TypeResolver;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds today's class for a name or a {@link Shape} in the bytes. Only allowed classes are loaded. Any thread. */
final class Classes {

    /** Lines of the form {@code old.Name=new.Name}, for classes or packages. */
    static final String RENAMED = "META-INF/distributed-supervisor/renamed-classes.properties";

    private static final Logger LOG = LoggerFactory.getLogger(Classes.class);
    /** Limits the cache, because its keys come from the network. */
    private static final int MANY = 10_000;

    /** How to read the objects of one shape. It also gives their new fields a value. */
    record Plan(Mapping mapping, Map<Member, Supplier<@Nullable Object>> initialValues) {}

    private final AllowedTypes allowed;
    private final BiPredicate<Object, Object> same;
    private final Properties renamed = new Properties();
    private final Map<String, Plan> plans = new ConcurrentHashMap<>();
    private final Map<String, Class<?>> loaded = new ConcurrentHashMap<>();
    private final Set<Class<?>> warned = ConcurrentHashMap.newKeySet();

    /** @param same whether two values have the same content */
    Classes(ClassLoader loader, AllowedTypes allowed, BiPredicate<Object, Object> same) {
        this.allowed = allowed;
        this.same = same;
        try {
            for (URL file : Collections.list(loader.getResources(RENAMED))) {
                try (Reader reader = new InputStreamReader(file.openStream(), StandardCharsets.UTF_8)) {
                    renamed.load(reader);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + RENAMED, e);
        }
    }

    /** Throws {@link Unfit} when the class is missing or not allowed. */
    Class<?> load(String savedName, TypeResolver resolver) {
        Class<?> known = loaded.get(savedName);
        if (known == null) {
            known = find(savedName, resolver);
            if (loaded.size() < MANY) {
                loaded.put(savedName, known);
            }
        }
        return known;
    }

    private Class<?> find(String savedName, TypeResolver resolver) {
        String name = nameOfToday(savedName);
        if (!allowed.allows(name)) {
            throw new Unfit(Refusals.ofClass(name));
        }
        try {
            return resolver.loadClass(name);
        } catch (IllegalStateException | LinkageError e) {
            throw new Unfit(
                    "this node does not have the class " + name + ". If the class is new, run the same version of the"
                            + " application on all nodes before you use it. If it was renamed or moved, add the line "
                            + savedName + "=<its new name> to " + RENAMED,
                    e,
                    false);
        }
    }

    /** The longest name in the file counts, so that a package or an outer class renames all that it contains. */
    private String nameOfToday(String name) {
        int from = name.startsWith("[") ? name.indexOf('L') + 1 : 0;
        for (int end = name.length(); end > from && !renamed.isEmpty(); end--) {
            boolean boundary = end == name.length() || ".$;".indexOf(name.charAt(end)) >= 0;
            String today = boundary ? renamed.getProperty(name.substring(from, end)) : null;
            if (today != null) {
                return name.substring(0, from) + today.strip() + name.substring(end);
            }
        }
        return name;
    }

    /** Throws {@link Unfit} when the class is missing or not allowed. */
    Plan planFor(String shapeText, TypeResolver resolver) {
        Plan plan = plans.get(shapeText);
        if (plan == null) {
            Shape shape = Shape.parse(shapeText);
            Class<?> type = load(shape.className(), resolver);
            if (Layout.isOfJdk(type) || type.isArray() || Enum.class.isAssignableFrom(type)) {
                throw new Unfit(type.getName() + " was written as an object with fields, but is none");
            }
            plan = plan(new Mapping(shape, Layout.of(type)));
            if (plans.size() < MANY) {
                plans.put(shapeText, plan);
            }
        }
        return plan;
    }

    /**
     * Compares today's class with the fields that the earlier format has for it. Returns why its objects cannot be read;
     * null when they can.
     */
    @Nullable
    String problemOfEarlier(Shape saved, Class<?> type) {
        Mapping mapping = new Mapping(saved, Layout.of(type));
        String problem =
                mapping.problemWithoutFormerNames("it was written in the format of an earlier release; keep the"
                        + " old name until all nodes are upgraded and all records are converted");
        if (problem == null && !mapping.added.isEmpty() && !mapping.layout.hasPlainConstructor() && warned.add(type)) {
            mapping.added.forEach(member -> warnOfZero(type, member));
        }
        return problem;
    }

    private static void warnOfZero(Class<?> type, Member member) {
        LOG.warn(
                "{} was written without its field '{}', which is now {}. To give it another value, add a constructor"
                        + " without parameters that sets it",
                type.getName(),
                member.slot().name(),
                Types.zero(member.field().getType()));
    }

    private Plan plan(Mapping mapping) {
        Map<Member, Supplier<@Nullable Object>> initialValues = new LinkedHashMap<>();
        if (mapping.problem != null) {
            return new Plan(mapping, initialValues);
        }
        Class<?> type = mapping.layout.type;
        for (Member member : mapping.added.isEmpty() || mapping.layout.hasPlainConstructor()
                ? Collections.<Member>emptyList()
                : mapping.added) {
            Supplier<@Nullable Object> initial = InitialValues.of(type, member, same);
            if (initial != null) {
                initialValues.put(member, initial);
                LOG.warn(
                        "{} was written without its field '{}', which gets the value that a constructor gives it for"
                                + " made-up arguments. If that value depends on them, convert the state in upgradeState",
                        type.getName(),
                        member.slot().name());
            } else {
                warnOfZero(type, member);
            }
        }
        if (!mapping.dropped().isEmpty() && !mapping.added.isEmpty()) {
            LOG.warn(
                    "{} was written with the fields {}, whose values are dropped, and without {}",
                    type.getName(),
                    LogText.of(mapping.dropped().stream()
                            .map(Shape.Slot::name)
                            .toList()
                            .toString()),
                    mapping.added.stream().map(member -> member.slot().name()).toList());
        }
        return new Plan(mapping, initialValues);
    }
}
