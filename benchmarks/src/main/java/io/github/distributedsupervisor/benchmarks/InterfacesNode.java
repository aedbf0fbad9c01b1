package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.Registration;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.Topic;
import io.github.distributedsupervisor.Watch;
import io.github.distributedsupervisor.benchmarks.InterfacesApplication.Batched;
import io.github.distributedsupervisor.benchmarks.InterfacesApplication.Desk;
import io.github.distributedsupervisor.benchmarks.InterfacesApplication.Failing;
import io.github.distributedsupervisor.benchmarks.InterfacesApplication.FeedChild;
import io.github.distributedsupervisor.benchmarks.InterfacesApplication.Keyed;
import io.github.distributedsupervisor.benchmarks.InterfacesApplication.Parcel;
import io.github.distributedsupervisor.benchmarks.InterfacesApplication.Shelf;
import io.github.distributedsupervisor.benchmarks.InterfacesApplication.Socket;
import io.github.distributedsupervisor.benchmarks.InterfacesBenchmark.Cell;
import io.github.distributedsupervisor.benchmarks.InterfacesBenchmark.Feature;
import io.github.distributedsupervisor.benchmarks.InterfacesBenchmark.Input;
import io.github.distributedsupervisor.benchmarks.InterfacesBenchmark.Way;
import io.github.distributedsupervisor.operations.ChildQuery;
import io.github.distributedsupervisor.operations.EventKey;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.TestSupervisor;
import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ThreadLocalAccessor;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Profile;
import org.springframework.http.MediaType;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.client.RestClient;

/** The application of one {@link Input} in a process of {@link InterfacesBenchmark}. */
final class InterfacesNode {

    private static final long ROUND_NANOS = 30_000_000;
    private static final int DEAD_LETTERS = 100;
    private static final String TENANT = "measured";
    private static final String SHELF = EntityName.ofTenant(TENANT, "shelf:read");

    /** The processes, in the order of their starts. All children run on the host, or in the test kit. */
    enum Kind {
        HOST,
        DRAINED,
        CLIENT,
        KIT
    }

    enum Command {
        AWAIT_NODES,
        /** Takes an index in {@link Cell#ALL}, and answers with the median time of a use in microseconds. */
        MEASURE
    }

    @AutoConfigureTestSupervisor
    @Profile(InterfacesApplication.PROFILE)
    static class Kit {}

    private final ThreadLocal<String> currentTenant = new ThreadLocal<>();
    private final Kind kind;
    private final ConfigurableApplicationContext context;
    private final DistributedSupervisor supervisor;
    private final RestClient web;
    private final DatagramSocket acknowledgements = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    private final Parcel parcel;

    private InterfacesNode(Kind kind, Input input) throws IOException {
        this.kind = kind;
        String name = input.name().toLowerCase(Locale.ROOT);
        ThreadLocalAccessor<?> tenant = new ContextRegistry()
                .registerThreadLocalAccessor("tenant", currentTenant)
                .getThreadLocalAccessors()
                .get(0);
        context = new SpringApplicationBuilder(InterfacesApplication.class)
                .sources(kind == Kind.KIT ? new Class<?>[] {Kit.class} : new Class<?>[0])
                .profiles(InterfacesApplication.PROFILE)
                .initializers(created -> created.getBeanFactory().registerSingleton("tenant", tenant))
                .properties(
                        "spring.main.banner-mode=off",
                        "spring.main.web-application-type=" + (kind == Kind.HOST ? "servlet" : "none"),
                        "spring.application.name=" + name,
                        "spring.datasource.url="
                                + DatabaseServer.current().url().replaceAll("postgres$", name),
                        "spring.datasource.username=" + DatabaseServer.current().user,
                        "spring.datasource.hikari.minimum-idle=2",
                        "logging.config=classpath:logback-warnings.xml",
                        "server.address=127.0.0.1",
                        "server.port=0",
                        "distributed-supervisor.call-timeout=1m",
                        "management.endpoints.web.exposure.include=supervisor",
                        "management.endpoint.supervisor.access=unrestricted",
                        "distributed-supervisor.console.enabled=true",
                        "distributed-supervisor.console.show-states=true",
                        "distributed-supervisor.messages.types.failing.max-attempts=1",
                        "distributed-supervisor.cluster.interface=127.0.0.1",
                        "distributed-supervisor.cluster.port=" + Loopback.freePort(),
                        "distributed-supervisor.role=" + (kind == Kind.CLIENT ? "client" : "node"))
                .run();
        supervisor = context.getBean(DistributedSupervisor.class);
        web = RestClient.create("http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port", "0"));
        acknowledgements.setSoTimeout(60_000);
        String text = new Random(1)
                .ints(input.bytes, 'a', 'z')
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
        parcel = new Parcel(text, acknowledgements.getLocalPort());
        switch (kind) {
            case HOST, KIT -> fill(input.stock);
            case DRAINED ->
                supervisor.nodes().stream().filter(SupervisorNode::local).forEach(supervisor.operations()::drain);
            case CLIENT -> supervisor.nodes();
        }
    }

    public static void main(String[] arguments) throws Exception {
        HostProcess.endOnFailure();
        Map<Input, InterfacesNode> nodes = new EnumMap<>(Input.class);
        for (Input input : Input.values()) {
            nodes.put(input, new InterfacesNode(Kind.valueOf(arguments[0]), input));
        }
        nodes.values().forEach(node -> node.currentTenant.set(TENANT));
        MeasuredNode.serve((command, number) -> {
            Cell cell = Cell.ALL.get(number);
            return Command.valueOf(command) == Command.MEASURE
                    ? new double[] {
                        Objects.requireNonNull(nodes.get(cell.input())).micros(cell)
                    }
                    : new double[0];
        });
    }

    private void fill(int stock) {
        AtomicInteger next = new AtomicInteger();
        MessageBenchmark.inThreads(8, () -> {
                    for (int i = next.getAndIncrement(); i < stock; i = next.getAndIncrement()) {
                        currentTenant.set("tenant-" + i / 10);
                        supervisor.entity(Shelf.class, "other-" + i).put(parcel);
                        publishLater("other-" + i);
                        register("other-" + i);
                    }
                })
                .join();
        currentTenant.set(TENANT);
        supervisor.entity(Shelf.class, "read").put(parcel);
        Collections.nCopies(DEAD_LETTERS, new Failing(parcel)).forEach(context::publishEvent);
        deliver();
        register("called");
        parcels().subscribe(Parcel::acknowledge);
    }

    private Registration register(String id) {
        return supervisor.register(
                "socket:" + id, Socket.class, sent -> sent.text().length());
    }

    private Topic<Parcel> parcels() {
        return supervisor.topic("parcels", Parcel.class);
    }

    private double micros(Cell cell) throws IOException {
        List<Double> micros = new ArrayList<>();
        for (long end = System.nanoTime() + ROUND_NANOS; micros.isEmpty() || System.nanoTime() < end; ) {
            String subject = prepare(cell.feature());
            long began = System.nanoTime();
            if (cell.way() == Way.ENDPOINT || cell.way() == Way.CONSOLE) {
                request(cell.feature(), subject, cell.way() == Way.CONSOLE);
            } else {
                use(cell.feature(), subject);
            }
            micros.add((System.nanoTime() - began) / 1e3);
        }
        return Rounds.median(micros);
    }

    /** Returns what the use needs: the id of a dead letter, the name of a new entity, or a key. */
    private String prepare(Feature feature) {
        String key = UUID.randomUUID().toString();
        if (feature == Feature.PURGE) {
            supervisor.entity(Shelf.class, key).put(parcel);
            return EntityName.ofTenant(TENANT, "shelf:" + key);
        }
        if (feature == Feature.RETRY) {
            deliver();
            Rounds.until(() -> supervisor.operations().messages().backlog().deadLetters() == DEAD_LETTERS);
            return "" + supervisor.operations().messages().failed(1).get(0).id();
        }
        return key;
    }

    @SuppressWarnings("CheckReturnValue") // only the time matters
    private void use(Feature feature, String subject) throws IOException {
        SupervisorOperations operations = supervisor.operations();
        String id = feature + "-" + kind;
        switch (feature) {
            case PLAIN_CALL -> supervisor.entity("desk", id, Desk.class).measure(parcel);
            case DURABLE_CALL -> supervisor.entity(Shelf.class, id).put(parcel);
            case TRANSACTIONAL_CALL -> supervisor.entity(Shelf.class, id).putInTransaction(parcel);
            case KEYED_CALL -> supervisor.entity(Shelf.class, id).putOnce(subject, parcel);
            case MESSAGE ->
                send(1, () -> supervisor.messages().to(Shelf.class, id).receive(parcel));
            case EVENT -> send(1, () -> context.publishEvent(parcel));
            case KEYED_EVENT -> send(1, () -> context.publishEvent(new Keyed(parcel)));
            case BATCH -> {
                List<Batched> events = Collections.nCopies(InterfacesApplication.SEVERAL, new Batched(parcel));
                send(events.size(), () -> supervisor.messages().inBulk(() -> events.forEach(context::publishEvent)));
            }
            case NAMED_EVENT -> {
                publishLater(subject);
                publishLater(subject);
                supervisor.events().cancel(subject);
            }
            case REMINDER -> {
                supervisor.entity(Shelf.class, id).remind(parcel);
                awaitRuns(1);
            }
            case STREAM ->
                supervisor.entity("desk", id, Desk.class).copies(parcel).blockLast();
            case REGISTRATION -> register(subject).close();
            case REGISTERED_CALL ->
                supervisor.child("socket:called", Socket.class).send(parcel);
            case WATCH -> {
                Watch watch = supervisor.watchPrefix("socket:called", change -> parcel.acknowledge());
                awaitRuns(1);
                watch.close();
            }
            case TOPIC -> {
                parcels().publish(parcel);
                awaitRuns(1);
            }
            case LINKED_CHILD -> supervisor.entity("desk", id, Desk.class).startAndStopLinked();
            case ENSURE_ALL -> ensureFeeds(id + "-");
            case OVERVIEW -> operations.overview();
            case CHILDREN -> operations.children(ChildQuery.ALL);
            case CHILD -> operations.child(SHELF).orElseThrow();
            case STATE -> operations.state(SHELF).orElseThrow().value();
            case FAILED_MESSAGES -> operations.messages().failed(DEAD_LETTERS);
            case FAILED_OF_KEY -> operations.messages().failedOf(EventKey.of("keyed", subject), null, DEAD_LETTERS);
            case RETRY -> operations.messages().repeat(Long.parseLong(subject));
            case PURGE -> operations.purge(subject);
        }
    }

    /** Without a tenant, like a scheduled method. */
    private void ensureFeeds(String prefix) {
        currentTenant.remove();
        supervisor.ensureAll(
                prefix,
                () -> IntStream.range(0, InterfacesApplication.SEVERAL)
                        .mapToObj(i -> ChildSpec.of(FeedChild.class).name(prefix + i))
                        .toList());
        currentTenant.set(TENANT);
    }

    /** Fails unless the status is one of success. */
    private void request(Feature feature, String subject, boolean console) {
        String path = (console ? "/supervisor/data/" : "/actuator/supervisor")
                + switch (feature) {
                    case OVERVIEW -> console ? "children?limit=1" : "?limit=1";
                    case CHILDREN -> console ? "children" : "";
                    case CHILD -> (console ? "child?name=" : "/") + SHELF;
                    case STATE -> "state?name=" + SHELF;
                    case FAILED_MESSAGES -> console ? "messages" : "/messages/backlog";
                    case FAILED_OF_KEY -> (console ? "messages" : "/messages/backlog") + "?type=keyed&key=" + subject;
                    case RETRY -> (console ? "message?action=repeat&name=" : "/messages/") + subject;
                    case PURGE -> (console ? "child?action=purge&name=" : "/") + subject;
                    default -> throw new IllegalArgumentException(feature.name());
                };
        RestClient.RequestHeadersSpec<?> request = feature.compareTo(Feature.RETRY) < 0
                ? web.get().uri(path)
                : web.post()
                        .uri(path)
                        .contentType(MediaType.APPLICATION_JSON)
                        .body(Map.of("action", feature == Feature.RETRY ? "repeat" : "purge"));
        request.header("X-Supervisor-Console", "1").retrieve().toEntity(byte[].class);
    }

    private void publishLater(String name) {
        supervisor.events().named(name).after(Duration.ofDays(1)).publish(parcel);
    }

    private void send(int runs, Runnable sending) throws IOException {
        context.getBean(TransactionTemplate.class).executeWithoutResult(status -> sending.run());
        awaitRuns(runs);
    }

    private void awaitRuns(int runs) throws IOException {
        deliver();
        for (int i = 0; i < runs; i++) {
            acknowledgements.receive(new DatagramPacket(new byte[1], 1));
        }
    }

    private void deliver() {
        if (kind == Kind.KIT) {
            context.getBean(TestSupervisor.class).advance(Duration.ZERO);
        }
    }
}
