package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.placement.decisions.Declarations;
import io.github.distributedsupervisor.internal.records.SpecFormat;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.operations.SpecDifference;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/** Puts declarations and differences into the replies between nodes. */
public final class DeclarationReplies {

    private DeclarationReplies() {}

    /** The number of the reply identifies its content. */
    static NodeReply of(Declarations declarations) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            write(declarations.children().values(), out);
            write(declarations.templates().values(), out);
            out.writeInt(declarations.types().size());
            for (String type : declarations.types()) {
                out.writeUTF(type);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        byte[] content = bytes.toByteArray();
        return NodeReply.text(
                UUID.nameUUIDFromBytes(content).getLeastSignificantBits(),
                Base64.getEncoder().encodeToString(content));
    }

    private static void write(Collection<StoredSpec> specs, DataOutputStream out) throws IOException {
        out.writeInt(specs.size());
        for (StoredSpec spec : specs) {
            SpecFormat.write(spec, out);
        }
    }

    static Declarations declarations(String text) {
        try (DataInputStream in =
                new DataInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(text)))) {
            Map<String, StoredSpec> children = read(in);
            Map<String, StoredSpec> templates = read(in);
            Set<String> types = new HashSet<>();
            for (int left = in.readInt(); left > 0; left--) {
                types.add(in.readUTF());
            }
            return new Declarations(children, templates, types);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, StoredSpec> read(DataInputStream in) throws IOException {
        Map<String, StoredSpec> specs = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            StoredSpec spec = SpecFormat.read(in);
            specs.put(spec.name(), spec);
        }
        return specs;
    }

    static NodeReply ofDifferences(List<SpecDifference> differences) {
        return NodeReply.many(differences.stream()
                .map(each -> NodeReply.text(0, String.join("\n", each.name(), each.advice(), each.difference())))
                .toList());
    }

    public static List<SpecDifference> differences(NodeReply reply) {
        return reply.answers().stream()
                .map(each -> Objects.requireNonNull(each.text()).split("\n", 3))
                .map(lines -> new SpecDifference(lines[0], lines[2], lines[1]))
                .toList();
    }
}
