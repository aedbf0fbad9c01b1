package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import io.github.distributedsupervisor.internal.calls.Thrown;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Reads and writes a {@link Thrown}. */
final class ThrownFormat {

    private ThrownFormat() {}

    static void write(Thrown thrown, ObjectDataOutput out) throws IOException {
        out.writeInt(thrown.layers().size());
        for (Thrown.Layer layer : thrown.layers()) {
            out.writeString(layer.type());
            out.writeString(layer.problem());
            out.writeInt(layer.values().size());
            for (Map.Entry<String, byte[]> value : layer.values().entrySet()) {
                out.writeString(value.getKey());
                out.writeByteArray(value.getValue());
            }
        }
        out.writeString(thrown.message());
        out.writeString(thrown.innerMessage());
        WireFormat.writeNested(out, thrown.cause(), ThrownFormat::write);
    }

    static Thrown read(ObjectDataInput in) throws IOException {
        return read(in, 1);
    }

    private static Thrown read(ObjectDataInput in, int depth) throws IOException {
        if (depth > Thrown.DEEPEST) {
            throw new IOException("an exception has too many causes");
        }
        List<Thrown.Layer> layers = new ArrayList<>();
        for (int count = in.readInt(); count > 0; count--) {
            String type = Objects.requireNonNull(in.readString());
            String problem = Objects.requireNonNull(in.readString());
            Map<String, byte[]> values = new HashMap<>();
            for (int left = in.readInt(); left > 0; left--) {
                values.put(Objects.requireNonNull(in.readString()), Objects.requireNonNull(in.readByteArray()));
            }
            layers.add(new Thrown.Layer(type, values, problem));
        }
        return new Thrown(
                layers, in.readString(), in.readString(), WireFormat.readNested(in, cause -> read(cause, depth + 1)));
    }
}
