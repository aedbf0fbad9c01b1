package io.github.distributedsupervisor.internal.codec;

import java.util.Locale;
import org.apache.fory.context.ReadContext;
import org.apache.fory.context.WriteContext;
import org.apache.fory.memory.MemoryBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A value that is written without a {@link Tag}, because its type is known: from the {@link Shape} for a primitive field,
 * or from one number for all elements of a container.
 */
enum Primitive {
    BOOLEAN(1, Boolean.class),
    BYTE(2, Byte.class),
    CHAR(3, Character.class),
    SHORT(4, Short.class),
    INT(5, Integer.class),
    LONG(6, Long.class),
    FLOAT(7, Float.class),
    DOUBLE(8, Double.class),
    /** Only for elements. */
    TEXT(9, String.class);

    private static final Primitive[] ALL = values();

    /** In stored data, so it never changes. 0 stands for none. */
    private final int number;

    private final Class<?> boxed;

    Primitive(int number, Class<?> boxed) {
        this.number = number;
        this.boxed = boxed;
    }

    static @Nullable Primitive named(String type) {
        for (Primitive each : ALL) {
            if (each != TEXT && each.name().toLowerCase(Locale.ROOT).equals(type)) {
                return each;
            }
        }
        return null;
    }

    /** The type at a position of a list. The lower four bits are for even positions, the next four for odd ones. */
    static @Nullable Primitive at(int position, int kinds) {
        int number = (kinds >> (4 * (position & 1))) & 0xF;
        return number == 0 ? null : ALL[number - 1];
    }

    /** The number of the type that every second value has, from a position on; 0 when they have none in common. */
    static int commonTo(@Nullable Object[] values, int from) {
        for (Primitive each : ALL) {
            int i = from;
            while (i < values.length && each.boxed.isInstance(values[i])) {
                i += 2;
            }
            if (i > from) {
                return i >= values.length ? each.number : 0;
            }
        }
        return 0;
    }

    void write(WriteContext context, Object value) {
        MemoryBuffer out = context.getBuffer();
        switch (this) {
            case BOOLEAN -> out.writeBoolean((Boolean) value);
            case BYTE -> out.writeByte((byte) (Byte) value);
            case CHAR -> out.writeChar((Character) value);
            case SHORT -> out.writeInt16((Short) value);
            case INT -> out.writeVarInt32((Integer) value);
            case LONG -> out.writeVarInt64((Long) value);
            case FLOAT -> out.writeFloat32((Float) value);
            case DOUBLE -> out.writeFloat64((Double) value);
            case TEXT -> context.writeString((String) value);
        }
    }

    Object read(ReadContext context) {
        MemoryBuffer in = context.getBuffer();
        return switch (this) {
            case BOOLEAN -> in.readBoolean();
            case BYTE -> in.readByte();
            case CHAR -> in.readChar();
            case SHORT -> in.readInt16();
            case INT -> in.readVarInt32();
            case LONG -> in.readVarInt64();
            case FLOAT -> in.readFloat32();
            case DOUBLE -> in.readFloat64();
            case TEXT -> context.readString();
        };
    }
}
