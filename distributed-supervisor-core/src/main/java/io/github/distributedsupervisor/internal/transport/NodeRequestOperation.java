package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import io.github.distributedsupervisor.internal.child.FailureText;
import io.github.distributedsupervisor.internal.records.SpecFormat;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Delivers a request to the supervisor of another node. */
final class NodeRequestOperation extends SupervisorOperation {

    private @Nullable NodeRequest request;
    private String unreadable = "";

    NodeRequestOperation() {}

    NodeRequestOperation(String supervisor, NodeRequest request) {
        super(supervisor);
        this.request = request;
    }

    @Override
    void handOver(MessagingService service, String toSupervisor) {
        if (request == null) {
            respond(new WireNodeReply(
                    NodeReply.notUnderstood("it cannot read the request (" + unreadable + ") and ignored it")));
        } else {
            service.ask(toSupervisor, request)
                    .thenAcceptAsync(reply -> respond(new WireNodeReply(reply)), Runnable::run);
        }
    }

    @Override
    public int getClassId() {
        return MessagingSerializerHook.NODE_REQUEST;
    }

    @Override
    protected void writeInternal(ObjectDataOutput out) throws IOException {
        super.writeInternal(out);
        NodeRequest r = Objects.requireNonNull(request);
        out.writeByte(r.kind().ordinal());
        out.writeString(r.name());
        out.writeLong(r.number());
        out.writeString(r.node());
        out.writeString(r.id() == null ? null : r.id().toString());
        WireFormat.writeNested(out, r.spec(), SpecFormat::write);
        WireFormat.writeNumbers(out, r.numbers());
        WireFormat.writeNested(out, r.announcement(), WireFormat::writeAnnouncement);
        WireFormat.writeNested(out, r.listing(), WireFormat::writeListing);
        out.writeInt(r.states().size());
        for (byte[] state : r.states()) {
            out.writeByteArray(state);
        }
        out.writeInt(r.starts().size());
        for (NodeRequest start : r.starts()) {
            WireFormat.writeNested(out, start.spec(), SpecFormat::write);
            out.writeString(String.valueOf(start.id()));
        }
    }

    @Override
    protected void readInternal(ObjectDataInput in) throws IOException {
        super.readInternal(in);
        try {
            request = readRequest(in);
        } catch (IOException
                | RuntimeException e) { // from a newer version; if this were thrown, the caller might get no answer
            unreadable = FailureText.summaryOf(e);
        }
    }

    private static NodeRequest readRequest(ObjectDataInput in) throws IOException {
        NodeRequest.Kind kind = NodeRequest.Kind.values()[in.readByte()];
        String name = Objects.requireNonNull(in.readString());
        long number = in.readLong();
        String node = in.readString();
        String id = in.readString();
        StoredSpec spec = WireFormat.readNested(in, SpecFormat::read);
        return new NodeRequest(
                kind,
                name,
                number,
                node,
                id == null ? null : UUID.fromString(id),
                spec,
                WireFormat.readNumbers(in),
                WireFormat.readNestedAnnouncement(in),
                WireFormat.readNested(in, WireFormat::readListing),
                readStates(in),
                kind == NodeRequest.Kind.START_MANY ? readStarts(in) : List.of()); // an older version ends before them
    }

    private static List<NodeRequest> readStarts(ObjectDataInput in) throws IOException {
        List<NodeRequest> starts = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            StoredSpec spec = Objects.requireNonNull(WireFormat.readNested(in, SpecFormat::read));
            starts.add(NodeRequest.start(spec, UUID.fromString(Objects.requireNonNull(in.readString()))));
        }
        return starts;
    }

    private static List<byte[]> readStates(ObjectDataInput in) throws IOException {
        List<byte[]> states = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            states.add(Objects.requireNonNull(in.readByteArray()));
        }
        return states;
    }
}
