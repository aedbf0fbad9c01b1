package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.internal.nio.BufferObjectDataInput;
import com.hazelcast.internal.nio.BufferObjectDataOutput;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.internal.placement.decisions.Builds;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.placement.decisions.Traffic;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.transport.NodeRequest.Query.Listing;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads and writes the parts that several requests and replies have in common. */
final class WireFormat {

    private static final int ABSENT = -1;

    /** Marks an optional field at the end of an announcement. */
    private static final byte BOTTLENECK = 1;

    /** Marks the optional field after that. */
    private static final byte SILENCE = 2;

    /** The optional mark after that. */
    private static final byte WARMS_UP = 3;

    /** Marks the optional build after that, with its traffic. */
    private static final byte BUILD = 4;

    /** Follows the standing. A node of 0.7.0 lists only those that send it. */
    private static final int USES_ROWS = 1;

    private WireFormat() {}

    static String readText(ObjectDataInput in) throws IOException {
        return Objects.requireNonNull(in.readString());
    }

    static byte[] readBytes(ObjectDataInput in) throws IOException {
        return Objects.requireNonNull(in.readByteArray());
    }

    /** Writes the number of values, and then each of them. */
    static <T> void writeList(ObjectDataOutput out, Collection<T> values, Writer<T> writer) throws IOException {
        out.writeInt(values.size());
        for (T value : values) {
            writer.write(value, out);
        }
    }

    static <T> List<T> readList(ObjectDataInput in, Reader<T> reader) throws IOException {
        List<T> values = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            values.add(reader.read(in));
        }
        return values;
    }

    /** Writes the number of entries, and then each key with its value. */
    static <T> void writeMap(ObjectDataOutput out, Map<String, T> values, Writer<T> writer) throws IOException {
        out.writeInt(values.size());
        for (Map.Entry<String, T> each : values.entrySet()) {
            out.writeString(each.getKey());
            writer.write(each.getValue(), out);
        }
    }

    static <T> Map<String, T> readMap(ObjectDataInput in, Reader<T> reader) throws IOException {
        Map<String, T> values = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            values.put(readText(in), reader.read(in));
        }
        return values;
    }

    static void writeNumbers(ObjectDataOutput out, Map<String, Long> numbers) throws IOException {
        writeMap(out, numbers, (number, to) -> to.writeLong(number));
    }

    static Map<String, Long> readNumbers(ObjectDataInput in) throws IOException {
        return readMap(in, ObjectDataInput::readLong);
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
        String prefix = readText(in);
        String contains = readText(in);
        byte ordinal = in.readByte();
        ChildStatus status = ordinal < 0 ? null : ChildStatus.values()[ordinal];
        return new Listing(prefix, contains, status, in.readString(), in.readBoolean(), in.readInt(), readText(in));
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
        } else {
            out.writeString("");
        }
        out.writeBoolean(true); // a node of 0.7.0 skips one byte here
        Standing standing = announcement.standing();
        boolean more = !announcement.bottleneck().isEmpty();
        if (standing != null) {
            out.writeByte(USES_ROWS);
        }
        if (more) {
            out.writeByte(BOTTLENECK);
            out.writeString(announcement.bottleneck());
        }
        if (standing != null && standing.silenceMillis() != Group.FOREVER) {
            out.writeByte(SILENCE);
            out.writeLong(standing.silenceMillis());
        }
        if (announcement.warmsUp()) {
            out.writeByte(WARMS_UP);
        }
        if (!announcement.build().equals(Builds.UNNAMED)) {
            out.writeByte(BUILD);
            out.writeString(announcement.build());
            out.writeLong(announcement.traffic().recent());
            out.writeLong(announcement.traffic().lastAt());
            out.writeLong(announcement.traffic().steadyAt());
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
        String id = readText(in);
        if (id.isEmpty()) {
            return null;
        }
        Group row = Group.of(in.readLong(), in.readLong(), readText(in), in.readLong(), in.readLong(), in.readLong());
        return new Standing(
                id,
                row,
                setOf(in.readStringArray()),
                in.readBoolean(),
                in.readBoolean(),
                in.readBoolean(),
                in.readLong(),
                in.readLong(),
                Group.FOREVER);
    }

    private static @Nullable Set<String> setOf(String @Nullable [] values) {
        return values == null ? null : Set.of(values);
    }

    /** Reads what {@link #writeNested} has written. The shorter announcement of an early release is read too, so that its node can be refused. */
    static @Nullable Announcement readNestedAnnouncement(ObjectDataInput in) throws IOException {
        BufferObjectDataInput buffer = (BufferObjectDataInput) in;
        int end = buffer.position() + Integer.BYTES + buffer.readInt(buffer.position());
        return readNested(in, nested -> readAnnouncement(buffer, end));
    }

    /** Reads the mark of an optional field, if that field comes next. */
    private static boolean follows(byte mark, BufferObjectDataInput in, int end) throws IOException {
        return in.position() < end && in.read(in.position()) == mark && in.readByte() == mark;
    }

    private static Announcement readAnnouncement(BufferObjectDataInput in, int end) throws IOException {
        String node = readText(in);
        String name = readText(in);
        NodeState state = NodeState.values()[in.readByte()];
        int children = in.readInt();
        String settings = readText(in);
        long version = in.readLong();
        Electorate electorate = new Electorate(in.readInt(), readNumbers(in));
        Set<String> types = setOf(in.readStringArray());
        long time = in.readLong();
        int format = in.position() < end ? in.readInt() : 0;
        Standing standing = in.position() < end ? readStanding(in) : null;
        in.position(Math.min(end, in.position() + (standing == null ? 1 : 2))); // the bytes for nodes of 0.7.0
        String bottleneck = follows(BOTTLENECK, in, end) ? readText(in) : "";
        if (standing != null && follows(SILENCE, in, end)) {
            standing = standing.withSilence(in.readLong());
        }
        boolean warmsUp = follows(WARMS_UP, in, end);
        boolean hasBuild = follows(BUILD, in, end);
        String build = hasBuild ? readText(in) : Builds.UNNAMED;
        Traffic traffic = hasBuild ? new Traffic(in.readLong(), in.readLong(), in.readLong()) : Traffic.NONE;
        return new Announcement(
                node,
                name,
                state,
                children,
                settings,
                version,
                electorate,
                types,
                time,
                format,
                standing,
                bottleneck,
                warmsUp,
                build,
                traffic);
    }
}
