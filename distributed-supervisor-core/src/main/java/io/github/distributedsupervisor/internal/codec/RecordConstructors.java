package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.support.ClassFile;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognizes a record whose constructor only assigns its parameters, so that a message of such records need not be read
 * back. Reflection does not tell this, so the class file is read.
 */
final class RecordConstructors {

    private static final int ILOAD = 0x15;
    private static final int ALOAD = 0x19;
    private static final int ILOAD_0 = 0x1a;
    private static final int ALOAD_0 = 0x2a;
    private static final int ALOAD_3 = 0x2d;
    private static final int RETURN = 0xb1;

    private RecordConstructors() {}

    /** False also when the class file is not available. */
    static boolean onlyAssigns(Class<?> record) {
        ClassFile file = ClassFile.of(record).orElse(null);
        try {
            return file != null && assigns(file, record.getRecordComponents());
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean assigns(ClassFile file, RecordComponent[] components) throws IOException {
        String canonical = Stream.of(components)
                .map(each -> each.getType().descriptorString())
                .collect(Collectors.joining("", "<init>(", ")V"));
        DataInputStream in =
                new DataInputStream(new ByteArrayInputStream(file.code().getOrDefault(canonical, new byte[0])));
        if (in.read() != ALOAD_0 || in.read() != ClassFile.INVOKESPECIAL) {
            return false;
        }
        in.skipNBytes(2);
        int variable = 1;
        for (RecordComponent component : components) {
            if (in.read() != ALOAD_0 || loadedVariable(in) != variable || in.read() != ClassFile.PUTFIELD) {
                return false;
            }
            ClassFile.Member field = file.member(in.readUnsignedShort());
            if (field == null || !field.name().equals(component.getName())) {
                return false;
            }
            variable += component.getType() == long.class || component.getType() == double.class ? 2 : 1;
        }
        return in.read() == RETURN;
    }

    /** The number of the variable that the next instruction loads; -1 when it does something else. */
    private static int loadedVariable(DataInputStream in) throws IOException {
        int code = in.read();
        if (code >= ILOAD && code <= ALOAD) {
            return in.read();
        }
        return code >= ILOAD_0 && code <= ALOAD_3 ? (code - ILOAD_0) % 4 : -1;
    }
}
