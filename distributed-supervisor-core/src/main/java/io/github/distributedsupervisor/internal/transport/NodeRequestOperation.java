package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import io.github.distributedsupervisor.internal.support.FailureText;
import java.io.IOException;
import java.util.Objects;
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
        if (toSupervisor.equals(Farewells.RECEIVER)) {
            service.farewells.heardFrom(getCallerUuid());
            respond(new WireNodeReply(NodeReply.NONE));
        } else if (request == null) {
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
        WireNodeRequest.write(Objects.requireNonNull(request), out);
    }

    @Override
    protected void readInternal(ObjectDataInput in) throws IOException {
        super.readInternal(in);
        try {
            request = WireNodeRequest.read(in);
        } catch (IOException
                | RuntimeException e) { // from a newer version; if this were thrown, the caller might get no answer
            unreadable = FailureText.summaryOf(e);
        }
    }
}
