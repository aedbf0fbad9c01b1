package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.internal.nio.BufferObjectDataInput;
import com.hazelcast.internal.nio.BufferObjectDataOutput;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.internal.decisions.Electorate;
import io.github.distributedsupervisor.internal.decisions.NodeState;
import io.github.distributedsupervisor.internal.group.Group;
import io.github.distributedsupervisor.internal.group.Standing;
import io.github.distributedsupervisor.internal.protocol.Announcement;
import io.github.distributedsupervisor.internal.protocol.NodeRequest.Query.Listing;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads and writes the parts that several requests and replies have in common. */
final class WireFormat {

    private static final int ABSENT = -1;

    /** Marks an optional field at the end of an announcement, which earlier versions skip. */
    private static final byte BOTTLENECK = 1;

    private WireFormat() {}

    static void writeNumbers(ObjectDataOutput out, Map<String, Long> numbers) throws IOException {
        out.writeInt(numbers.size());
        for (Map.Entry<String, Long> each : numbers.entrySet()) {
            out.writeString(each.getKey());
            out.writeLong(each.getValue());
        }
    }

    static Map<String, Long> readNumbers(ObjectDataInput in) throws IOException {
        int count = in.readInt();
        Map<String, Long> numbers = new HashMap<>();
        for (int i = 0; i < count; i++) {
            numbers.put(Objects.requireNonNull(in.readString()), in.readLong());
        }
        return numbers;
    }

    static void writeHeaders(ObjectDataOutput out, Map<String, String> headers) throws IOException {
        out.writeInt(headers.size());
        for (Map.Entry<String, String> each : headers.entrySet()) {
            out.writeString(each.getKey());
            out.writeString(each.getValue());
        }
    }

    static Map<String, String> readHeaders(ObjectDataInput in) throws IOException {
        int count = in.readInt();
        Map<String, String> headers = new HashMap<>();
        for (int i = 0; i < count; i++) {
            headers.put(Objects.requireNonNull(in.readString()), Objects.requireNonNull(in.readString()));
        }
        return headers;
    }

    /** Writes a value. */
    interface Writer<T> {
        void write(T value, ObjectDataOutput out) throws IOException;
    }

    /** Reads the value that a {@link Writer} has written. */
    interface Reader<T> {
        T read(ObjectDataInput in) throws IOException;
    }

    /** Writes the length and then the value, so that a node can skip fields that a newer version has appended. */
    static <T> void writeNested(ObjectDataOutput out, @Nullable T value, Writer<T> writer) throws IOException {
        BufferObjectDataOutput buffer = (BufferObjectDataOutput) out;
        int before = buffer.position();
        buffer.writeInt(ABSENT);
        if (value != null) {
            writer.write(value, buffer);
            buffer.writeInt(before, buffer.position() - before - Integer.BYTES);
        }
    }

    static <T> @Nullable T readNested(ObjectDataInput in, Reader<T> reader) throws IOException {
        int length = in.readInt();
        if (length == ABSENT) {
            return null;
        }
        BufferObjectDataInput buffer = (BufferObjectDataInput) in;
        int end = buffer.position() + length;
        T value = reader.read(buffer);
        buffer.position(end);
        return value;
    }

    static void writeListing(Listing listing, ObjectDataOutput out) throws IOException {
        out.writeString(listing.prefix());
        out.writeString(listing.contains());
        out.writeByte(listing.status() == null ? -1 : listing.status().ordinal());
        out.writeString(listing.type());
        out.writeBoolean(listing.hostedOnly());
        out.writeInt(listing.limit());
        out.writeString(listing.after());
    }

    static Listing readListing(ObjectDataInput in) throws IOException {
        String prefix = Objects.requireNonNull(in.readString());
        String contains = Objects.requireNonNull(in.readString());
        byte status = in.readByte();
        return new Listing(
                prefix,
                contains,
                status < 0 ? null : ChildStatus.values()[status],
                in.readString(),
                in.readBoolean(),
                in.readInt(),
                Objects.requireNonNull(in.readString()));
    }

    static void writeAnnouncement(Announcement announcement, ObjectDataOutput out) throws IOException {
        out.writeString(announcement.node());
        out.writeString(announcement.name());
        out.writeByte(announcement.state().ordinal());
        out.writeInt(announcement.children());
        out.writeString(announcement.settings());
        out.writeLong(announcement.version());
        out.writeInt(announcement.electorate().size());
        writeNumbers(out, announcement.electorate().departed());
        Set<String> types = announcement.types();
        out.writeStringArray(types == null ? null : types.toArray(String[]::new));
        out.writeLong(announcement.time());
        out.writeInt(announcement.format());
        if (announcement.standing() != null) {
            writeStanding(announcement.standing(), out);
        } else if (announcement.readsBatches()) {
            out.writeString("");
        }
        if (announcement.readsBatches()) {
            out.writeBoolean(true);
            Standing standing = announcement.standing();
            boolean more = !announcement.bottleneck().isEmpty();
            if (standing != null && (more || standing.rows() != Standing.Rows.UNWANTED)) {
                out.writeByte(standing.rows().ordinal());
            }
            if (more) {
                out.writeByte(BOTTLENECK);
                out.writeString(announcement.bottleneck());
            }
        }
    }

    private static void writeStanding(Standing standing, ObjectDataOutput out) throws IOException {
        Group row = standing.row();
        out.writeString(standing.id());
        out.writeLong(row.term());
        out.writeLong(row.beat());
        out.writeString(row.list());
        out.writeLong(row.waitMillis());
        out.writeLong(row.leaseMillis());
        out.writeLong(row.toleranceMillis());
        Set<String> proposal = standing.proposal();
        out.writeStringArray(proposal == null ? null : proposal.toArray(String[]::new));
        out.writeBoolean(standing.asks());
        out.writeBoolean(standing.takesChildren());
        out.writeBoolean(standing.hasBeaten());
        out.writeLong(standing.leaseMillis());
        out.writeLong(standing.toleranceMillis());
    }

    /** When more fields follow, an empty id takes the place of a missing standing. */
    private static @Nullable Standing readStanding(ObjectDataInput in) throws IOException {
        String id = Objects.requireNonNull(in.readString());
        return id.isEmpty()
                ? null
                : new Standing(
                        id,
                        Group.of(
                                in.readLong(),
                                in.readLong(),
                                Objects.requireNonNull(in.readString()),
                                in.readLong(),
                                in.readLong(),
                                in.readLong()),
                        setOf(in.readStringArray()),
                        in.readBoolean(),
                        in.readBoolean(),
                        in.readBoolean(),
                        in.readLong(),
                        in.readLong());
    }

    private static @Nullable Set<String> setOf(String @Nullable [] values) {
        return values == null ? null : Set.of(values);
    }

    /** Reads what {@link #writeNested} has written. An announcement of an earlier version is shorter. */
    static @Nullable Announcement readNestedAnnouncement(ObjectDataInput in) throws IOException {
        BufferObjectDataInput buffer = (BufferObjectDataInput) in;
        int end = buffer.position() + Integer.BYTES + buffer.readInt(buffer.position());
        return readNested(in, nested -> readAnnouncement(buffer, end));
    }

    private static Announcement readAnnouncement(BufferObjectDataInput in, int end) throws IOException {
        Announcement read = new Announcement(
                Objects.requireNonNull(in.readString()),
                Objects.requireNonNull(in.readString()),
                NodeState.values()[in.readByte()],
                in.readInt(),
                Objects.requireNonNull(in.readString()),
                in.readLong(),
                new Electorate(in.readInt(), readNumbers(in)),
                setOf(in.readStringArray()),
                in.readLong(),
                in.position() < end ? in.readInt() : 0,
                in.position() < end ? readStanding(in) : null,
                in.position() < end && in.readBoolean());
        Standing standing = read.standing();
        if (standing != null && in.position() < end) {
            read = read.with(standing.with(Standing.Rows.values()[in.readByte()]));
        }
        return in.position() < end && in.readByte() == BOTTLENECK
                ? read.withBottleneck(Objects.requireNonNull(in.readString()))
                : read;
    }
}
