package io.github.distributedsupervisor.internal.codec;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognizes a record whose constructor only assigns its parameters, so that a message of such records need not be read
 * back. Reflection does not tell this, so the class file is read (The Java Virtual Machine Specification, chapter 4).
 */
final class RecordConstructors {

    private static final int ILOAD = 0x15;
    private static final int ALOAD = 0x19;
    private static final int ILOAD_0 = 0x1a;
    private static final int ALOAD_0 = 0x2a;
    private static final int ALOAD_3 = 0x2d;
    private static final int RETURN = 0xb1;
    private static final int PUTFIELD = 0xb5;
    private static final int INVOKESPECIAL = 0xb7;

    private final DataInputStream in;
    private final Map<Integer, String> texts = new HashMap<>();

    /** From a field reference to its name and type, and from these to the name. */
    private final Map<Integer, Integer> links = new HashMap<>();

    private RecordConstructors(byte[] classFile) {
        this.in = new DataInputStream(new ByteArrayInputStream(classFile));
    }

    /** False also when the class file is not available. */
    static boolean onlyAssigns(Class<?> record) {
        try (InputStream file =
                record.getResourceAsStream("/" + record.getName().replace('.', '/') + ".class")) {
            return file != null && new RecordConstructors(file.readAllBytes()).assigns(record.getRecordComponents());
        } catch (IOException e) {
            return false;
        }
    }

    private boolean assigns(RecordComponent[] components) throws IOException {
        in.skipNBytes(8);
        readConstants();
        in.skipNBytes(6);
        in.skipNBytes(2L * in.readUnsignedShort());
        String canonical = Stream.of(components)
                .map(each -> each.getType().descriptorString())
                .collect(Collectors.joining("", "<init>(", ")V"));
        findCode(canonical); // skips the fields, which have the structure of methods
        if (!findCode(canonical) || in.read() != ALOAD_0 || in.read() != INVOKESPECIAL) {
            return false;
        }
        in.skipNBytes(2);
        int variable = 1;
        for (RecordComponent component : components) {
            if (in.read() != ALOAD_0
                    || loadedVariable() != variable
                    || in.read() != PUTFIELD
                    || !component.getName().equals(texts.get(links.get(links.get(in.readUnsignedShort()))))) {
                return false;
            }
            variable += component.getType() == long.class || component.getType() == double.class ? 2 : 1;
        }
        return in.read() == RETURN;
    }

    private void readConstants() throws IOException {
        int count = in.readUnsignedShort();
        for (int i = 1; i < count; i++) {
            switch (in.read()) {
                case 1 -> texts.put(i, in.readUTF());
                case 9 -> links.put(i, in.readInt() & 0xFFFF);
                case 12 -> links.put(i, in.readInt() >>> 16);
                case 7, 8, 16, 19, 20 -> in.skipNBytes(2);
                case 15 -> in.skipNBytes(3);
                case 3, 4, 10, 11, 17, 18 -> in.skipNBytes(4);
                case 5, 6 -> {
                    in.skipNBytes(8);
                    i++;
                }
                default -> throw new IOException("a constant of an unknown kind");
            }
        }
    }

    /** Reads a table of members up to the first instruction of a method, or to its end if it has no such method. */
    private boolean findCode(String signature) throws IOException {
        for (int members = in.readUnsignedShort(); members > 0; members--) {
            in.skipNBytes(2);
            String member = texts.get(in.readUnsignedShort()) + texts.get(in.readUnsignedShort());
            for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
                if ("Code".equals(texts.get(in.readUnsignedShort())) && member.equals(signature)) {
                    in.skipNBytes(12);
                    return true;
                }
                in.skipNBytes(in.readInt());
            }
        }
        return false;
    }

    /** The number of the variable that the next instruction loads; -1 when it does something else. */
    private int loadedVariable() throws IOException {
        int code = in.read();
        if (code >= ILOAD && code <= ALOAD) {
            return in.read();
        }
        return code >= ILOAD_0 && code <= ALOAD_3 ? (code - ILOAD_0) % 4 : -1;
    }
}
