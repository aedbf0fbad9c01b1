package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.exception.InvalidArgumentException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.github.distributedsupervisor.exception.UnknownChildTypeException;
import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.TypeKind;
import io.github.distributedsupervisor.internal.placement.decisions.Declarations;
import io.github.distributedsupervisor.internal.placement.decisions.SpecChanges;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.SpecNotes.Origin;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.hosting.InstanceMaker;
import io.github.distributedsupervisor.spi.ChildFactory;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The types of children that this node can create. */
public final class ChildTypes {

    private final Map<String, ChildFactory> factories;
    private final Map<String, ChildSpec> onDemand = new HashMap<>();
    /** Encoded in advance, because the threads that look for the child of a message must not run user code. */
    private final Map<String, byte[]> argumentsOnDemand = new HashMap<>();

    private final MessageCodec codec;
    private final SizeLimits limits;
    private final @Nullable RestartIntensity usual;
    private volatile Map<String, StoredSpec> declared = Map.of();
    private volatile Set<String> withheld = Set.of();
    private final Map<Class<?>, List<String>> byInterface = new ConcurrentHashMap<>();
    private final Map<String, TypeKind> kinds = new HashMap<>();
    private final Set<String> urgent = new HashSet<>();

    /** By type, a spec with the times after which its children sleep and expire. */
    private final Map<String, ChildSpec> idleTimes = new HashMap<>();

    /** Null until the application has given its listeners to this supervisor. */
    public volatile DurableListener.@Nullable Selection listenerSelection;

    /**
     * @param onDemand by type, the specs of children that start with their first message
     * @param usual the restart intensity for specs that do not set one; null if the application has set none
     */
    public ChildTypes(
            Map<String, ChildFactory> factories,
            Map<String, ChildSpec> onDemand,
            MessageCodec codec,
            SizeLimits limits,
            @Nullable RestartIntensity usual) {
        this.factories = Map.copyOf(factories);

        this.codec = codec;
        this.limits = limits;
        this.usual = usual;
        factories.forEach((type, factory) -> {
            idleTimes.put(type, completed(ChildSpec.of(type), factory::passivateAfter, factory::expireAfter));
            kinds.put(type, TypeKind.of(factory));
            if (factory.isUrgent()) {
                urgent.add(type);
            }
        });
        onDemand.forEach((type, template) -> this.onDemand.put(type, completed(template)));
        onDemand.forEach((type, template) -> argumentsOnDemand.put(type, encode(type, template.arguments())));
    }

    private ChildSpec completed(ChildSpec spec) {
        ChildSpec ofType = idleTimes.get(spec.type());
        return ofType == null ? spec : completed(spec, ofType::passivateAfter, ofType::expireAfter);
    }

    /** Gives a spec those idle times of its type that it does not set itself. */
    public static ChildSpec completed(
            ChildSpec spec, Supplier<Optional<Duration>> passivateAfter, Supplier<Optional<Duration>> expireAfter) {
        ChildSpec sleeping = spec.passivateAfter()
                .or(passivateAfter)
                .map(spec::passivateAfter)
                .orElse(spec);
        return spec.expireAfter().or(expireAfter).map(sleeping::expireAfter).orElse(sleeping);
    }

    /** Whether the declaration or template of a child would keep it longer than its record says. */
    public boolean postponesExpiry(StoredSpec spec) {
        StoredSpec wanted = declared.getOrDefault(spec.name(), onDemand(spec.name()));
        return wanted != null
                && wanted.type().equals(spec.type())
                && spec.notes().origin().isDeployed()
                && (wanted.notes().expireMillis() == 0
                        || wanted.notes().expireMillis() > spec.notes().expireMillis());
    }

    public MessageCodec codec() {
        return codec;
    }

    /** The names of the types in alphabetical order, for log messages and exceptions. */
    public Set<String> known() {
        return new TreeSet<>(factories.keySet());
    }

    /** The known types that this node offers to run. */
    public Set<String> offered() {
        Set<String> types = known();
        types.removeAll(withheld);
        return types;
    }

    public void withhold(Set<String> types) {
        withheld = Set.copyOf(types);
    }

    /** The types that may receive durable messages. A factory need not tell its class, and that of a job does not. */
    public Set<String> receivers() {
        Set<String> all = known();
        all.removeIf(type -> listenerOf(type) == null && (kindOf(type) == TypeKind.JOB || !mayBeTransactional(type)));
        return all;
    }

    /** Whether the child has been transactional, and its class still is or does not tell. */
    public boolean isTransactional(ChildRecord record) {
        return record.followsRow() && mayBeTransactional(record.spec().type());
    }

    private boolean mayBeTransactional(String type) {
        return classOf(type).map(found -> ChildClass.of(found).transactional()).orElse(true);
    }

    /** Whether a child is known not to be reentrant. Its name need not tell its type. */
    public boolean isSequential(String child) {
        String type = MessageTable.typeOf(child);
        Set<String> possible = onDemand.containsKey(type) ? Set.of(type) : factories.keySet();
        return possible.stream()
                .flatMap(each -> classOf(each).stream())
                .noneMatch(each -> ChildClass.of(each).reentrant());
    }

    /** Null for a type that this node lacks. */
    public @Nullable ChildFactory factoryOf(String type) {
        return factories.get(type);
    }

    /** Null for an ordinary type. */
    public @Nullable DurableListener listenerOf(String type) {
        return factories.get(type) instanceof DurableListener.Factory factory ? factory.listener() : null;
    }

    /** How many events each listener has handled on this node. */
    public Map<String, Long> handledEvents() {
        Map<String, Long> events = new HashMap<>();
        factories.forEach((type, factory) -> {
            if (factory instanceof DurableListener.Factory listener) {
                events.put(type, listener.handled().sum());
            }
        });
        return events;
    }

    /** Returns the kind of a type. One that this node lacks counts as ordinary. */
    public TypeKind kindOf(String type) {
        return kinds.getOrDefault(type, TypeKind.ORDINARY);
    }

    /** See {@link TypeKind.Factory#plansRuns}. */
    public boolean plansRuns(String type) {
        return factories.get(type) instanceof TypeKind.Factory factory && factory.plansRuns();
    }

    /** See {@link ChildFactory#isUrgent}. */
    public boolean isUrgent(String type) {
        return urgent.contains(type);
    }

    /** See {@link ChildFactory#childClass}. */
    public Optional<Class<?>> classOf(String type) {
        return Optional.ofNullable(factories.get(type)).flatMap(ChildFactory::childClass);
    }

    /** An error names the method that the application has called, whose other form takes the type */
    public String typeWith(Class<?> api, String method) {
        List<String> found = byInterface.computeIfAbsent(
                api,
                any -> known().stream()
                        .filter(type ->
                                classOf(type).filter(api::isAssignableFrom).isPresent())
                        .toList());
        if (found.size() != 1) {
            throw new IllegalArgumentException(
                    (found.isEmpty() ? "none of the child types " + known() : "each of the child types " + found)
                            + " of this node implements " + api.getName()
                            + (found.isEmpty()
                                    ? ". Put @SupervisedEntity on its class, in a package that is scanned. If only"
                                            + " other nodes have the class, name the type: "
                                    : ". Name the type: ")
                            + method
                            + "(\"type\", id, " + api.getSimpleName() + ".class)");
        }
        return found.get(0);
    }

    /** The class for the type with which the name of an entity begins; null when this node does not know it. */
    public @Nullable Class<?> classOfEntity(String name) {
        return classOf(MessageTable.typeOf(name)).orElse(null);
    }

    public boolean knows(String type) {
        return factories.containsKey(type);
    }

    /** Whether a message to this name starts a child: the name begins with an on-demand type and a colon. */
    public boolean startsOnDemand(String name) {
        return templateFor(name) != null;
    }

    /** The spec of the child that a message to this name starts; null when it starts none. */
    public @Nullable StoredSpec onDemand(String name) {
        ChildSpec template = templateFor(name);
        byte[] arguments = template == null ? null : argumentsOnDemand.get(template.type());
        return template == null || arguments == null
                ? null
                : StoredSpec.of(template, name, arguments, usual).from(Origin.TEMPLATE);
    }

    private @Nullable ChildSpec templateFor(String name) {
        int colon = name.indexOf(':');
        return colon < 0 ? null : onDemand.get(name.substring(0, colon));
    }

    /** Converts a spec to the form in the record, with a name and encoded arguments. */
    public StoredSpec stored(ChildSpec spec, String name) {
        StoredSpec stored = StoredSpec.of(completed(spec), name, encode(name, spec.arguments()), usual);
        if (declared.containsKey(name)) {
            return stored.from(Origin.DECLARATION);
        }
        StoredSpec template = onDemand(name);
        if (template == null) {
            return stored;
        }
        return stored.from(SpecChanges.differences(template, stored).isEmpty() ? Origin.TEMPLATE : Origin.CALLER);
    }

    /** Sets the children that the application declares. */
    public void declare(Collection<ChildSpec> specs) {
        Map<String, StoredSpec> all = new TreeMap<>();
        for (ChildSpec spec : specs) {
            String name = spec.name()
                    .orElseThrow(() -> new IllegalArgumentException("a declared child needs a name: " + spec));
            if (all.put(name, stored(spec, name).from(Origin.DECLARATION)) != null) {
                throw new IllegalArgumentException("child '" + name + "' is declared twice");
            }
        }
        declared = all;
    }

    /** The declared children by their names. Unlike {@link #declarations}, this calculates nothing. */
    public Map<String, StoredSpec> declaredChildren() {
        return declared;
    }

    public boolean declares(String name) {
        return declared.containsKey(name);
    }

    public Declarations declarations() {
        Map<String, StoredSpec> templates = new TreeMap<>();
        onDemand.keySet()
                .forEach(type -> templates.put(
                        type, Objects.requireNonNull(onDemand(type + ":")).named(type)));
        return new Declarations(declared, templates, offered());
    }

    private byte[] encode(String name, List<@Nullable Object> arguments) {
        try {
            byte[] bytes = limits.checkMessage("the arguments", name, codec.encode(arguments.toArray()));
            if (!arguments.isEmpty()) {
                codec.decode(bytes); // the record is kept, so it must be readable
            }
            return bytes;
        } catch (MessageTooLargeException e) {
            throw e;
        } catch (InvalidMessageException e) {
            throw blamed(arguments, e);
        }
    }

    /** Names the first argument that cannot be encoded. Returns the original exception if each can be encoded alone. */
    private InvalidMessageException blamed(List<@Nullable Object> arguments, InvalidMessageException failure) {
        for (int i = 0; i < arguments.size(); i++) {
            Object argument = arguments.get(i);
            try {
                codec.encode(argument);
            } catch (InvalidMessageException e) {
                String type = argument == null ? "null" : argument.getClass().getName();
                return new InvalidArgumentException(
                        i, "argument " + i + ", a " + type + ", cannot be sent: " + e.getMessage(), e);
            }
        }
        return failure;
    }

    /** Returns the factory for the object of a child. */
    public InstanceMaker makerOf(StoredSpec spec) {
        return new InstanceMaker() {
            @Override
            public Child make() throws Exception {
                Object decoded = Objects.requireNonNull(codec.decode(spec.arguments()));
                return factoryOf(spec).create(Arrays.asList((Object[]) decoded));
            }

            @Override
            public String type() {
                return spec.type();
            }

            @Override
            public Set<String> answers() {
                return spec.answers();
            }

            @Override
            public @Nullable ChildFactory factory() {
                return factories.get(spec.type());
            }

            @Override
            public void dispose(Child child) {
                factoryOf(spec).destroy(child);
            }
        };
    }

    private ChildFactory factoryOf(StoredSpec spec) {
        ChildFactory factory = factories.get(spec.type());
        if (factory == null) {
            throw new UnknownChildTypeException(
                    spec.type(),
                    "this node knows no child type '" + spec.type() + "'; it knows " + known()
                            + ". Register the type on the nodes that are to run it");
        }
        return factory;
    }
}
