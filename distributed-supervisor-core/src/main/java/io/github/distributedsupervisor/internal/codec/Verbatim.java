package io.github.distributedsupervisor.internal.codec;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A value in an unknown field that today's classes cannot take, such as an object of a new class. It has all that is
 * needed to write it again, and no code of the application ever gets it.
 */
final class Verbatim {

    final byte tag;
    /** What follows the {@link Tag}. The writer finds a name by its identity. */
    final String name;
    /** Empty unless this is an object. */
    final List<Shape.Slot> slots;
    /** The values of the slots, the parts of a {@link JdkForm}, or the name of a constant. */
    final @Nullable Object[] parts;
    /** Null unless this is a {@linkplain JdkForm#filled filled} container. */
    final @Nullable Object @Nullable [] elements;

    /** Whether it holds something that cannot be written as it was. */
    boolean incomplete;

    private Verbatim(
            byte tag,
            String name,
            List<Shape.Slot> slots,
            @Nullable Object[] parts,
            @Nullable Object @Nullable [] elements) {
        this.tag = tag;
        this.name = name;
        this.slots = slots;
        this.parts = parts;
        this.elements = elements;
    }

    static Verbatim ofObject(Shape shape, @Nullable Object[] values) {
        return new Verbatim(Tag.OBJECT, shape.text().intern(), shape.slots(), values, null);
    }

    static Verbatim ofConstant(String className, String constant) {
        return new Verbatim(Tag.CONSTANT, className.intern(), List.of(), new Object[] {constant}, null);
    }

    static Verbatim ofClass(String className) {
        return new Verbatim(Tag.CLASS, className.intern(), List.of(), JdkForms.NONE, null);
    }

    static Verbatim ofJdk(JdkForm form, @Nullable Object[] parts, @Nullable Object @Nullable [] elements) {
        return new Verbatim(Tag.JDK, form.name(), List.of(), parts, elements);
    }
}
