package io.github.distributedsupervisor.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.internal.nio.BufferObjectDataOutput;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import com.hazelcast.nio.ObjectDataInput;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.internal.placement.decisions.Asker;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.transport.NodeRequest.AuditRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.MembershipRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.Query;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every kind of request has the bytes that earlier versions write and read. */
class RequestBytesTest {

    private static final InternalSerializationService SERIALIZATION = new DefaultSerializationServiceBuilder().build();
    private static final UUID ID = new UUID(1, 2);
    private static final StoredSpec SPEC =
            new StoredSpec("type", "child", new byte[] {1, 2}, Restart.PERMANENT, Shutdown.infinity());
    private static final Announcement SENDER = new Announcement(
            "id", "name", NodeState.READY, 3, "settings", 7, new Electorate(2, Map.of()), null, 9, 7, null, "", false);

    /** @param variant tells samples of the same kind apart */
    record Sample(NodeRequest request, String variant) {

        Sample(NodeRequest request) {
            this(request, "");
        }

        String key() {
            return request.kind() + variant;
        }

        @Override
        public String toString() {
            return key();
        }
    }

    static List<Sample> samples() {
        return List.of(
                new Sample(new ChildRequest.Start(SPEC, ID)),
                new Sample(new ChildRequest.StartMany(
                        List.of(new ChildRequest.Start(SPEC, ID), new ChildRequest.Start(SPEC, new UUID(3, 4))))),
                new Sample(new ChildRequest.Terminate("child", ID, 4, 5)),
                new Sample(ChildRequest.Terminate.of("child", null, 0), ".unseen"),
                new Sample(new ChildRequest.Run("child", 5)),
                new Sample(new ChildRequest.Stop("child", ID, 5)),
                new Sample(new ChildRequest.Release("child", 5, "target")),
                new Sample(new ChildRequest.Release("child", 5, null), ".anywhere"),
                new Sample(new ChildRequest.Claim("child", 5, StartReason.HANDOFF)),
                new Sample(new ChildRequest.Wake("child", SPEC)),
                new Sample(new ChildRequest.Wake("child", null), ".asleep"),
                new Sample(new ChildRequest.ReleaseFromQuarantine("child", ID)),
                new Sample(new ChildRequest.MergeState("child", new byte[] {1}, new byte[] {2})),
                new Sample(new ChildRequest.MergeState("child", new byte[] {1}, null), ".unrelated"),
                new Sample(new ChildRequest.Restart("child", 5)),
                new Sample(new ChildRequest.Move("child", "target")),
                new Sample(new ChildRequest.Unpin("child")),
                new Sample(new ChildRequest.RunNow("child", "nightly", 1234)),
                new Sample(new ChildRequest.Pause("child")),
                new Sample(new ChildRequest.Resume("child")),
                new Sample(new ChildRequest.Drain()),
                new Sample(new ChildRequest.Undrain()),
                new Sample(new MembershipRequest.Announce(SENDER)),
                new Sample(new MembershipRequest.Terminating(SENDER, "reason", Map.of("child", ChildStatus.RUNNING))),
                new Sample(new MembershipRequest.AskLease(SENDER)),
                new Sample(new AuditRequest.AskTakeover(Map.of("child", 5L), new TreeSet<>(Set.of("a", "b")), 0)),
                new Sample(new AuditRequest.Compare("coordinator", Map.of("child", 5L), null)),
                new Sample(new Query.Listing("pre", "in", ChildStatus.RUNNING, "type", true, 10, "after")),
                new Sample(new Query.Count()),
                new Sample(new ChildRequest.Update(SPEC, ID, 5)),
                new Sample(new Query.Declared(5)),
                new Sample(new Query.Differences()),
                new Sample(new Query.SleepersChanged(5)),
                new Sample(new NodeRequest.LoanRequest.Lend(
                        "child", 5, 6, true, 0, List.of(new byte[] {1}, new byte[] {2}))),
                new Sample(new NodeRequest.LoanRequest.AskLoans("child", 5, 6, 4)),
                new Sample(new Query.Inspect("child")),
                new Sample(new Query.IfLost()));
    }

    @ParameterizedTest
    @MethodSource("samples")
    void writesTheBytesOfEarlierVersions(Sample sample) throws IOException {
        assertThat(write(sample.request())).inHexadecimal().isEqualTo(pinned(sample));
    }

    @ParameterizedTest
    @MethodSource("samples")
    void readsTheBytesOfEarlierVersions(Sample sample) throws IOException {
        assertThat(read(pinned(sample)))
                .hasSameClassAs(sample.request())
                .usingRecursiveComparison()
                .ignoringCollectionOrderInFields("members")
                .isEqualTo(sample.request());
    }

    @Test
    void everyRequestHasASampleAndAKindOfItsOwn() {
        List<NodeRequest> requests = samples().stream().map(Sample::request).toList();

        assertThat(requests.stream().<Class<?>>map(Object::getClass))
                .hasSameElementsAs(recordsOf(NodeRequest.class).toList());
        assertThat(requests.stream().map(NodeRequest::kind))
                .hasSameElementsAs(
                        EnumSet.complementOf(EnumSet.of(NodeRequest.Kind.RELAY_LEASE, NodeRequest.Kind.BULLETIN)));
    }

    @Test
    void claimCarriesTheRecordOfASleepingChild() throws IOException {
        ChildRecord asleep =
                ChildRecord.create(SPEC, null, "host", ID, 5).running(6).passive(new byte[] {1, 2}, 0, 7);
        NodeRequest request = new ChildRequest.Claim("child", 5, StartReason.WAKE, asleep);

        assertThat(read(write(request))).usingRecursiveComparison().isEqualTo(request);
    }

    @Test
    void startsAndWakesNameTheirAsker() throws IOException {
        Asker asker = new Asker("id", "build 2");
        ChildRequest.Start start = new ChildRequest.Start(SPEC, ID, asker);

        for (NodeRequest request : List.of(
                start,
                new ChildRequest.StartMany(List.of(start, start)),
                new ChildRequest.Wake("child", null, asker))) {
            assertThat(read(write(request))).usingRecursiveComparison().isEqualTo(request);
        }
    }

    @Test
    void takeoverCarriesItsTerm() throws IOException {
        NodeRequest request = new AuditRequest.AskTakeover(Map.of("child", 5L), Set.of("a"), 1_700_000_000);

        assertThat(read(write(request))).isEqualTo(request);
    }

    @Test
    void aLoanCarriesItsExpiry() throws IOException {
        NodeRequest request = new NodeRequest.LoanRequest.Lend("child", 5, 6, true, 1_700_000_000_001L, List.of());

        assertThat(read(write(request))).isEqualTo(request);
    }

    private static Stream<Class<?>> recordsOf(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(RequestBytesTest::recordsOf)
                : Stream.of(type);
    }

    private static byte[] write(NodeRequest request) throws IOException {
        BufferObjectDataOutput out = SERIALIZATION.createObjectDataOutput();
        new NodeRequestOperation("s", request).writeInternal(out);
        return out.toByteArray();
    }

    private static NodeRequest read(byte[] bytes) throws IOException {
        ObjectDataInput in = SERIALIZATION.createObjectDataInput(bytes);
        assertThat(in.readString()).isEqualTo("s");
        return WireNodeRequest.read(in);
    }

    private static byte[] pinned(Sample sample) throws IOException {
        return pinned(sample.key());
    }

    static byte[] pinned(String key) throws IOException {
        Properties all = new Properties();
        for (String file : List.of(
                "node-requests.properties",
                "node-requests-0.3.properties",
                "node-requests-0.4.properties",
                "node-requests-0.6.properties",
                "node-requests-0.7.properties")) {
            try (InputStream in = RequestBytesTest.class.getResourceAsStream("/fixtures/" + file)) {
                all.load(in);
            }
        }
        assertThat(all).containsKey(key);
        return HexFormat.of().parseHex(all.getProperty(key));
    }
}
