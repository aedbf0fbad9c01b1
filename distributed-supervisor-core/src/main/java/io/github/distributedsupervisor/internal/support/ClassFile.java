package io.github.distributedsupervisor.internal.support;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The code of a class, about which reflection tells nothing (The Java Virtual Machine Specification, chapter 4). */
public final class ClassFile {

    public static final int GETFIELD = 0xb4;
    public static final int PUTFIELD = 0xb5;
    public static final int INVOKESPECIAL = 0xb7;
    public static final int INVOKESTATIC = 0xb8;
    public static final int INVOKEINTERFACE = 0xb9;
    public static final int INVOKEDYNAMIC = 0xba;

    private static final int CHECKCAST = 0xc0;

    private final Map<Integer, String> texts = new HashMap<>();

    /** The constants that refer to others, with the first index in the upper half and the second in the lower. */
    private final Map<Integer, Integer> references = new HashMap<>();

    private final Map<Integer, Integer> callSites = new HashMap<>();
    private final Map<Integer, Integer> namesAndTypes = new HashMap<>();
    private final Map<Integer, Integer> classes = new HashMap<>();
    private final Map<String, byte[]> code = new HashMap<>();

    /**
     * A field or method that the code refers to.
     *
     * @param owner the binary name of its class
     */
    public record Member(String owner, String name, String descriptor) {}

    /**
     * An instruction that reads or assigns a field of an object, or calls a method.
     *
     * @param member has no owner if the instruction makes a lambda or joins strings
     * @param end where the next instruction begins, not counting a cast of the result
     */
    public record Use(int instruction, Member member, int start, int end) {}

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
        return of(type.getName(), type);
    }

    /** The file of a class to which the code of another refers. The class is not loaded. */
    public static Optional<ClassFile> of(String name, Class<?> user) {
        try (InputStream file = user.getResourceAsStream("/" + name.replace('.', '/') + ".class")) {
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

    /** The uses in a method, which is given by its name and descriptor, in the order of its code. */
    public List<Use> uses(String method) {
        byte[] bytes = code.getOrDefault(method, new byte[0]);
        List<Use> uses = new ArrayList<>();
        int at = 0;
        while (at + 2 < bytes.length) {
            int instruction = bytes[at] & 0xFF;
            int index = ((bytes[at + 1] & 0xFF) << 8) | (bytes[at + 2] & 0xFF);
            Member member = instruction == INVOKEDYNAMIC ? callSite(index) : member(index);
            if (member == null || instruction < GETFIELD || instruction > INVOKEDYNAMIC) {
                at++;
            } else {
                int next = at + (instruction >= INVOKEINTERFACE ? 5 : 3);
                int end = next < bytes.length && (bytes[next] & 0xFF) == CHECKCAST ? next + 3 : next;
                uses.add(new Use(instruction, member, at, end));
                at = end;
            }
        }
        return uses;
    }

    private @Nullable Member callSite(int index) {
        Integer site = callSites.get(index);
        if (site == null) {
            return null;
        }
        int nameAndType = Objects.requireNonNull(namesAndTypes.get(site & 0xFFFF));
        return new Member("", text(nameAndType >>> 16), text(nameAndType & 0xFFFF));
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
                case 18 -> callSites.put(index, in.readInt());
                case 3, 4, 17 -> in.skipNBytes(4);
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
