package io.github.distributedsupervisor.internal.support;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The code of a class, about which reflection tells nothing (The Java Virtual Machine Specification, chapter 4). */
public final class ClassFile {

    private final Map<Integer, String> texts = new HashMap<>();

    /** The constants that refer to others, with the first index in the upper half and the second in the lower. */
    private final Map<Integer, Integer> references = new HashMap<>();

    private final Map<Integer, Integer> namesAndTypes = new HashMap<>();
    private final Map<Integer, Integer> classes = new HashMap<>();
    private final Map<String, byte[]> code = new HashMap<>();

    /**
     * A field or method that the code refers to.
     *
     * @param owner the binary name of its class
     */
    public record Member(String owner, String name, String descriptor) {}

    private ClassFile(DataInputStream in) throws IOException {
        in.skipNBytes(8);
        readConstants(in);
        in.skipNBytes(6);
        in.skipNBytes(2L * in.readUnsignedShort());
        readMembers(in); // the fields, which have the structure of methods
        readMembers(in);
    }

    /** Empty when the file is not available. */
    public static Optional<ClassFile> of(Class<?> type) {
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return file == null
                    ? Optional.empty()
                    : Optional.of(new ClassFile(new DataInputStream(new ByteArrayInputStream(file.readAllBytes()))));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The instructions of each method that has any, by its name and descriptor, such as {@code add(I)V}. */
    public Map<String, byte[]> code() {
        return code;
    }

    /** Null when the constant with this index is no field or method. */
    public @Nullable Member member(int index) {
        Integer reference = references.get(index);
        if (reference == null) {
            return null;
        }
        int nameAndType = Objects.requireNonNull(namesAndTypes.get(reference & 0xFFFF));
        String owner = text(Objects.requireNonNull(classes.get(reference >>> 16)));
        return new Member(owner.replace('/', '.'), text(nameAndType >>> 16), text(nameAndType & 0xFFFF));
    }

    private String text(int index) {
        return Objects.requireNonNull(texts.get(index));
    }

    private void readConstants(DataInputStream in) throws IOException {
        int count = in.readUnsignedShort();
        int index = 1;
        while (index < count) {
            int kind = in.read();
            switch (kind) {
                case 1 -> texts.put(index, in.readUTF());
                case 7 -> classes.put(index, in.readUnsignedShort());
                case 9, 10, 11 -> references.put(index, in.readInt());
                case 12 -> namesAndTypes.put(index, in.readInt());
                case 8, 16, 19, 20 -> in.skipNBytes(2);
                case 15 -> in.skipNBytes(3);
                case 3, 4, 17, 18 -> in.skipNBytes(4);
                case 5, 6 -> in.skipNBytes(8);
                default -> throw new IOException("a constant of an unknown kind");
            }
            index += kind == 5 || kind == 6 ? 2 : 1;
        }
    }

    private void readMembers(DataInputStream in) throws IOException {
        for (int members = in.readUnsignedShort(); members > 0; members--) {
            in.skipNBytes(2);
            String member = text(in.readUnsignedShort()) + text(in.readUnsignedShort());
            for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
                boolean isCode = text(in.readUnsignedShort()).equals("Code");
                int left = in.readInt();
                if (isCode) {
                    in.skipNBytes(4);
                    byte[] instructions = in.readNBytes(in.readInt());
                    code.put(member, instructions);
                    left -= 8 + instructions.length;
                }
                in.skipNBytes(left);
            }
        }
    }
}
