package io.github.distributedsupervisor.internal.codec;

/**
 * The first byte of a value, beside Fory's own: -3 for null, -2 for a value that was written before, -1 and 0 for one
 * that Fory writes. These numbers are in stored data, so they never change.
 */
final class Tag {

    /** A {@link Shape}, then the value of each of its fields. */
    static final byte OBJECT = 1;
    /** The name of an enum or a singleton class, then that of the constant. */
    static final byte CONSTANT = 2;
    /** The name of a {@link JdkForm}, its parts, and its elements. Each of these two lists has its length and
     * then, unless it is empty, a byte with the {@link Primitive}s of its even and of its odd positions. */
    static final byte JDK = 3;
    /** The name of a class. */
    static final byte CLASS = 4;
    /** The {@link Shape} of a class that serializes itself, then what Fory makes of the object. */
    static final byte SELF_WRITTEN = 5;

    private Tag() {}
}
