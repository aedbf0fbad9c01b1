package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.records.RegistrySerialization;
import io.github.distributedsupervisor.internal.support.FailureText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Delivers several messages to a node. Its response has replies to these messages or to earlier ones. */
final class BatchOperation extends SupervisorOperation {

    private @Nullable Batch<Envelope> sent;
    private @Nullable Batch<WireEnvelope> received;

    BatchOperation() {}

    /** @param batch its payloads must be encoded */
    BatchOperation(String supervisor, Batch<Envelope> batch) {
        super(supervisor);
        this.sent = batch;
    }

    @Override
    void handOver(MessagingService service, String toSupervisor) {
        Batch<WireEnvelope> batch = Objects.requireNonNull(received);
        service.inboxes
                .of(batch.outbox())
                .receive(batch, (message, replyTo) -> message.deliver(service, toSupervisor, replyTo), this::reply);
    }

    private void reply(List<NumberedReply> replies) {
        try {
            respond(new Replies(replies));
        } catch (HazelcastSerializationException e) { // the sender would conclude that nothing was executed
            respond(new SupervisorException("cannot write the replies: " + FailureText.summaryOf(e)));
        }
    }

    @Override
    public int getClassId() {
        return MessagingSerializerHook.BATCH;
    }

    @Override
    protected void writeInternal(ObjectDataOutput out) throws IOException {
        super.writeInternal(out);
        Batch<Envelope> batch = Objects.requireNonNull(sent);
        out.writeLong(batch.outbox());
        out.writeLong(batch.number());
        out.writeLong(batch.first());
        out.writeInt(batch.messages().size());
        for (Envelope envelope : batch.messages()) {
            WireFormat.writeNested(out, envelope, WireEnvelope::write);
        }
    }

    @Override
    protected void readInternal(ObjectDataInput in) throws IOException {
        super.readInternal(in);
        List<WireEnvelope> messages = new ArrayList<>();
        received = new Batch<>(in.readLong(), in.readLong(), in.readLong(), messages);
        for (int left = in.readInt(); left > 0; left--) {
            messages.add(Objects.requireNonNull(WireFormat.readNested(in, WireEnvelope::read)));
        }
    }

    /** The response. The payloads of answers must be encoded. */
    static final class Replies implements RegistrySerialization.Numbered {

        final List<NumberedReply> all;

        Replies(List<NumberedReply> all) {
            this.all = all;
        }

        @Override
        public int getClassId() {
            return MessagingSerializerHook.REPLIES;
        }

        @Override
        public void writeData(ObjectDataOutput out) throws IOException {
            out.writeInt(all.size());
            for (NumberedReply each : all) {
                out.writeLong(each.message());
                WireFormat.writeNested(out, new WireReply(each.reply()), WireReply::writeData);
            }
        }

        @Override
        public void readData(ObjectDataInput in) throws IOException {
            for (int left = in.readInt(); left > 0; left--) {
                all.add(new NumberedReply(
                        in.readLong(), Objects.requireNonNull(WireFormat.readNested(in, WireReply::read))));
            }
        }
    }
}
