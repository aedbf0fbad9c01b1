package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.records.FailureFormat;
import io.github.distributedsupervisor.internal.records.RegistrySerialization;
import io.github.distributedsupervisor.internal.support.FailureText;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The serialized form of a {@link NodeReply}. */
final class WireNodeReply implements RegistrySerialization.Numbered {

    private @Nullable NodeReply reply;

    WireNodeReply() {}

    WireNodeReply(NodeReply reply) {
        this.reply = reply;
    }

    NodeReply reply() {
        return Objects.requireNonNull(reply);
    }

    @Override
    public void writeData(ObjectDataOutput out) throws IOException {
        writeReply(reply(), out);
        WireFormat.writeList(
                out, reply().answers(), (each, to) -> WireFormat.writeNested(to, each, WireNodeReply::writeReply));
    }

    private static void writeReply(NodeReply r, ObjectDataOutput out) throws IOException {
        out.writeByte(r.status().ordinal());
        out.writeLong(r.number());
        out.writeString(r.text());
        WireFormat.writeNested(out, r.failure(), FailureFormat::write);
        WireFormat.writeNumbers(out, r.incarnations());
        WireFormat.writeNested(out, r.announcement(), WireFormat::writeAnnouncement);
        if (r.thrown() != null) {
            new WireReply(r.thrown()).writeData(out);
        }
    }

    @Override
    public void readData(ObjectDataInput in) {
        try {
            NodeReply first = readReply(in);
            reply = first.status() == NodeReply.Status.MANY ? NodeReply.many(readAnswers(in)) : first;
        } catch (IOException
                | RuntimeException e) { // from a newer version; if this were thrown, the caller would get no answer
            reply = NodeReply.notUnderstood("this node cannot read its answer (" + FailureText.summaryOf(e) + ")");
        }
    }

    private static List<NodeReply> readAnswers(ObjectDataInput in) throws IOException {
        return WireFormat.readList(
                in, from -> Objects.requireNonNull(WireFormat.readNested(from, WireNodeReply::readReply)));
    }

    private static NodeReply readReply(ObjectDataInput in) throws IOException {
        NodeReply.Status status = NodeReply.Status.values()[in.readByte()];
        return new NodeReply(
                status,
                in.readLong(),
                in.readString(),
                WireFormat.readNested(in, FailureFormat::read),
                WireFormat.readNumbers(in),
                WireFormat.readNestedAnnouncement(in),
                List.of(),
                status == NodeReply.Status.ANSWERED ? (Reply.Failed) WireReply.read(in) : null);
    }

    @Override
    public int getClassId() {
        return MessagingSerializerHook.NODE_REPLY;
    }
}
