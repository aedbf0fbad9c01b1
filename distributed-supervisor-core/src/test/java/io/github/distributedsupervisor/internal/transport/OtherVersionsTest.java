package io.github.distributedsupervisor.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.nio.BufferObjectDataOutput;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import com.hazelcast.jet.impl.util.Util;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.IdentifiedDataSerializable;
import com.hazelcast.spi.impl.InternalCompletableFuture;
import com.hazelcast.spi.impl.operationservice.Operation;
import io.github.distributedsupervisor.TestCluster;
import io.github.distributedsupervisor.TestTransports;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.internal.calls.content.CallRules;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.ExceptionReader;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.calls.content.Thrown;
import io.github.distributedsupervisor.internal.placement.decisions.Builds;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.placement.decisions.Traffic;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.RegistrySerialization;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.turn.hosting.PlainCodec;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows how a node handles requests and answers that only a newer version knows. */
@Timeout(60)
class OtherVersionsTest {

    private static final byte NEWER = 99;

    private static HazelcastInstance here;
    private static HazelcastInstance there;

    @BeforeAll
    static void startTwoMembers() {
        String cluster = "versions-" + UUID.randomUUID();
        here = Hazelcast.newHazelcastInstance(TestCluster.config(cluster));
        there = Hazelcast.newHazelcastInstance(TestCluster.config(cluster));
        assertThat(here.getCluster().getMembers()).hasSize(2);
        TestTransports.of(there, "s", new PlainCodec(), SizeLimits.NONE).attach(new Receiver() {
            @Override
            public void deliver(Envelope envelope, Consumer<Reply> replyTo) {
                replyTo.accept(Reply.Accepted.INSTANCE);
            }

            @Override
            public void control(NodeRequest request, Consumer<NodeReply> replyTo) {
                replyTo.accept(NodeReply.ok(1));
            }
        });
    }

    @AfterAll
    static void stop() {
        here.getLifecycleService().terminate();
        there.getLifecycleService().terminate();
    }

    /** A request of a newer node: a known class with unknown content. */
    private static final class FromNewerNode extends SupervisorOperation {

        private final int classId;

        FromNewerNode(int classId) {
            super("s");
            this.classId = classId;
        }

        @Override
        void handOver(MessagingService service, String toSupervisor) {
            throw new UnsupportedOperationException("sent only");
        }

        @Override
        public int getClassId() {
            return classId;
        }

        @Override
        protected void writeInternal(ObjectDataOutput out) throws IOException {
            super.writeInternal(out);
            if (classId == MessagingSerializerHook.BATCH) {
                out.writeLong(1); // its outbox
                out.writeLong(0); // its number
                out.writeLong(0); // that of its first message
                out.writeInt(1);
                WireFormat.writeNested(out, "child", (name, to) -> {
                    to.writeString(name);
                    writeUnknown(to);
                });
            } else {
                writeUnknown(out);
            }
        }

        private static void writeUnknown(ObjectDataOutput out) throws IOException {
            out.writeByte(NEWER);
            out.writeLong(-1);
        }
    }

    private static <T> T send(Operation operation) throws Exception {
        InternalCompletableFuture<T> answer = Util.getNodeEngine(here)
                .getOperationService()
                .createInvocationBuilder(
                        MessagingService.NAME,
                        operation,
                        there.getCluster().getLocalMember().getAddress())
                .invoke();
        return answer.get(10, TimeUnit.SECONDS);
    }

    @Test
    void answersUnknownRequestAtOnce() throws Exception {
        WireNodeReply reply = send(new FromNewerNode(MessagingSerializerHook.NODE_REQUEST));
        assertThat(reply.reply().status()).isEqualTo(NodeReply.Status.NOT_UNDERSTOOD);
        assertThat(reply.reply().text()).contains("ignored it");
    }

    /** After any answer but OK, a node of 0.7 asks each node for its lease, and its relay counts no confirmation. */
    @ParameterizedTest
    @ValueSource(strings = {"RELAY_LEASE", "BULLETIN"})
    void refusesARelayedLeaseAtOnce(String kind) throws Exception {
        byte[] sent = RequestBytesTest.pinned(kind);

        WireNodeReply reply = send(new SupervisorOperation("s") {
            @Override
            void handOver(MessagingService service, String toSupervisor) {
                throw new UnsupportedOperationException("sent only");
            }

            @Override
            public int getClassId() {
                return MessagingSerializerHook.NODE_REQUEST;
            }

            @Override
            protected void writeInternal(ObjectDataOutput out) throws IOException {
                out.write(sent);
            }
        });

        assertThat(reply.reply().status()).isEqualTo(NodeReply.Status.NOT_UNDERSTOOD);
        assertThat(reply.reply().text()).contains("relays no leases");
    }

    @Test
    void refusesUnknownMessageKindAtOnce() throws Exception {
        BatchOperation.Replies replies = send(new FromNewerNode(MessagingSerializerHook.BATCH));
        assertThat(replies.all).singleElement().extracting(each -> each.reply()).isInstanceOf(Reply.Invalid.class);
    }

    private interface Content {
        void write(BufferObjectDataOutput out) throws IOException;
    }

    /** An answer of a newer node. */
    private record Answer(int classId, Content content) implements IdentifiedDataSerializable {

        @Override
        public int getFactoryId() {
            return RegistrySerialization.FACTORY_ID;
        }

        @Override
        public int getClassId() {
            return classId;
        }

        @Override
        public void writeData(ObjectDataOutput out) throws IOException {
            content.write((BufferObjectDataOutput) out);
        }

        @Override
        public void readData(ObjectDataInput in) {
            throw new UnsupportedOperationException("sent only");
        }
    }

    private static <T> T received(int classId, Content content) {
        InternalSerializationService serialization =
                (InternalSerializationService) Util.getNodeEngine(here).getSerializationService();
        return serialization.toObject(serialization.toData(new Answer(classId, content)));
    }

    @Test
    void unreadableReplyMeansOutcomeUnknown() {
        WireReply reply = received(MessagingSerializerHook.REPLY, out -> out.writeByte(NEWER));
        assertThat(reply.reply()).isInstanceOf(Reply.Lost.class);
    }

    @Test
    void exceptionThatIsSentAsTextIsCreatedIfThatIsEnough() {
        ExceptionReader reader = CallRules.plain(getClass().getClassLoader(), Set.of(), new PlainCodec())
                .reader();
        List<Class<?>> declared = List.of(IOException.class, SQLException.class);

        assertThat(reader.read("c", asText(IOException.class, "full"), declared))
                .isExactlyInstanceOf(IOException.class)
                .hasMessage("full");
        assertThat(reader.read("c", asText(FileNotFoundException.class, "gone"), declared))
                .isExactlyInstanceOf(FileNotFoundException.class)
                .hasMessage("gone");
        assertThat(reader.read("c", asText(SQLException.class, "locked"), declared))
                .isInstanceOf(ChildInvocationException.class)
                .hasMessageContaining("has not sent its fields");
    }

    private static Reply.Failed asText(Class<?> type, String message) {
        return new Reply.Failed(type.getName(), message, "stack", false, false, null);
    }

    /** Also shows that a reply may be longer than what a node reads of it. */
    @Test
    void failureBeginsAsInTheFirstRelease() throws IOException {
        Thrown thrown = new Thrown(List.of(new Thrown.Layer("type", Map.of(), "")), "message", null, null);
        WireReply sent = new WireReply(new Reply.Failed("type", "message", "stack", false, true, thrown));
        InternalSerializationService serialization =
                (InternalSerializationService) Util.getNodeEngine(here).getSerializationService();
        BufferObjectDataOutput out = serialization.createObjectDataOutput();
        sent.writeData(out);
        ObjectDataInput in = serialization.createObjectDataInput(out.toByteArray());

        assertThat(List.<Object>of(in.readByte(), in.readString(), in.readString(), in.readString(), in.readBoolean()))
                .containsExactly((byte) 2, "type", "message", "stack", false);
        WireReply longer = received(MessagingSerializerHook.REPLY, to -> {
            sent.writeData(to);
            to.writeString("what comes with the next version");
        });
        assertThat(longer.reply()).isEqualTo(sent.reply());
    }

    @Test
    void unreadableAnswerCountsAsNotUnderstood() {
        WireNodeReply reply = received(MessagingSerializerHook.NODE_REPLY, out -> out.writeByte(NEWER));
        assertThat(reply.reply().status()).isEqualTo(NodeReply.Status.NOT_UNDERSTOOD);
    }

    /** An earlier version reads the fields before it, and skips the rest. */
    @Test
    void bottleneckOnlyAddsToTheEndOfAnAnnouncement() throws IOException {
        Standing standing =
                new Standing("id", Group.of(1, 2, "", 3, 4, 5), null, false, true, true, 6, 7, Group.FOREVER);
        for (Standing each : Arrays.asList(null, standing)) {
            Announcement plain = new Announcement(
                    "id",
                    "name",
                    NodeState.READY,
                    3,
                    "",
                    7,
                    Electorate.NONE,
                    null,
                    0,
                    Announcement.FORMAT,
                    each,
                    "",
                    false);
            Announcement announcement = new Announcement(
                    "id",
                    "name",
                    NodeState.READY,
                    3,
                    "",
                    7,
                    Electorate.NONE,
                    null,
                    0,
                    Announcement.FORMAT,
                    each,
                    "the pool",
                    false);

            assertThat(bytesOf(announcement)).startsWith(bytesOf(plain));
            WireNodeReply reply = received(
                    MessagingSerializerHook.NODE_REPLY,
                    new WireNodeReply(NodeReply.announced(announcement))::writeData);
            assertThat(reply.reply().announcement()).isEqualTo(announcement);
        }
    }

    @Test
    void aWarmUpOnlyAddsToTheEndOfAnAnnouncement() throws IOException {
        Standing standing = new Standing("id", Group.of(1, 2, "", 3, 4, 5), null, false, true, true, 6, 7, 8);
        for (Standing each : Arrays.asList(null, standing)) {
            Function<Boolean, Announcement> node = warmsUp -> new Announcement(
                    "id",
                    "name",
                    NodeState.READY,
                    3,
                    "",
                    7,
                    Electorate.NONE,
                    null,
                    0,
                    Announcement.FORMAT,
                    each,
                    "",
                    warmsUp);

            assertThat(bytesOf(node.apply(true))).startsWith(bytesOf(node.apply(false)));
            WireNodeReply reply = received(
                    MessagingSerializerHook.NODE_REPLY,
                    new WireNodeReply(NodeReply.announced(node.apply(true)))::writeData);
            assertThat(reply.reply().announcement()).isEqualTo(node.apply(true));
        }
    }

    @Test
    void aBuildOnlyAddsToTheEndOfAnAnnouncement() throws IOException {
        Standing standing = new Standing("id", Group.of(1, 2, "", 3, 4, 5), null, false, true, true, 6, 7, 8);
        for (Standing each : Arrays.asList(null, standing)) {
            BiFunction<String, Traffic, Announcement> node = (build, traffic) -> new Announcement(
                    "id",
                    "name",
                    NodeState.READY,
                    3,
                    "",
                    7,
                    Electorate.NONE,
                    null,
                    0,
                    Announcement.FORMAT,
                    each,
                    "",
                    false,
                    build,
                    traffic);
            Announcement with = node.apply("build 2", new Traffic(1, 2, 3));

            assertThat(bytesOf(with)).startsWith(bytesOf(node.apply(Builds.UNNAMED, Traffic.NONE)));
            WireNodeReply reply = received(
                    MessagingSerializerHook.NODE_REPLY, new WireNodeReply(NodeReply.announced(with))::writeData);
            assertThat(reply.reply().announcement()).isEqualTo(with);
        }
    }

    @Test
    void silenceOnlyAddsToTheEndOfAnAnnouncement() throws IOException {
        Standing old = new Standing("id", Group.of(1, 2, "id", 3, 4, 5), null, false, true, true, 6, 7, Group.FOREVER);
        for (String bottleneck : List.of("", "the pool")) {
            byte[] without = bytesOf(announcementOf(old, bottleneck));
            byte[] with = bytesOf(announcementOf(old.withSilence(8), bottleneck));

            assertThat(with).startsWith(without);
            assertThat(with[without.length]).isNotEqualTo((byte) 1);
            assertThat(standingIn(with)).isEqualTo(old.withSilence(8));
            assertThat(standingIn(without)).isEqualTo(old);
        }
    }

    private static Announcement announcementOf(Standing standing, String bottleneck) {
        return new Announcement(
                "id",
                "name",
                NodeState.READY,
                3,
                "",
                7,
                Electorate.NONE,
                null,
                0,
                Announcement.FORMAT,
                standing,
                bottleneck,
                false);
    }

    @Test
    void standingIsFollowedByTheBytesThatTheLastReleaseExpects() throws IOException {
        Standing asking =
                new Standing("id", Group.of(1, 2, Group.MARK, 3, 4, 5), null, true, true, true, 6, 7, Group.FOREVER);
        byte[] sent = bytesOf(announcementOf(asking, ""));

        assertThat(sent).endsWith(1, 1);
        assertThat(standingIn(sent)).isEqualTo(asking);
    }

    private static Standing standingIn(byte[] announcement) throws IOException {
        var serialization = new DefaultSerializationServiceBuilder().build();
        var out = serialization.createObjectDataOutput();
        WireFormat.writeNested(out, announcement, (bytes, to) -> to.write(bytes));
        return WireFormat.readNestedAnnouncement(serialization.createObjectDataInput(out.toByteArray()))
                .standing();
    }

    private static byte[] bytesOf(Announcement announcement) throws IOException {
        var out = new DefaultSerializationServiceBuilder().build().createObjectDataOutput();
        WireFormat.writeAnnouncement(announcement, out);
        return out.toByteArray();
    }

    @Test
    void ignoresAdditionalFieldsOfNewerNodes() {
        Announcement announcement = new Announcement(
                "id",
                "name",
                NodeState.READY,
                3,
                "settings",
                7,
                new Electorate(2, Map.of()),
                null,
                0,
                Announcement.FORMAT,
                null,
                "",
                false);
        WireNodeReply reply = received(MessagingSerializerHook.NODE_REPLY, out -> {
            out.writeByte(NodeReply.Status.OK.ordinal());
            out.writeLong(5);
            out.writeString("text");
            WireFormat.writeNested(out, null, WireFormat::writeAnnouncement);
            WireFormat.writeNumbers(out, Map.of("a", 1L));
            WireFormat.writeNested(out, announcement, (value, to) -> {
                WireFormat.writeAnnouncement(value, to);
                to.writeString("what comes with the next version");
            });
        });
        assertThat(reply.reply().announcement()).isEqualTo(announcement);
        assertThat(reply.reply().incarnations()).containsEntry("a", 1L);
    }
}
