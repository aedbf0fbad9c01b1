package io.github.distributedsupervisor.internal.codec;

import org.jspecify.annotations.Nullable;

/** Decides which changes make a value unreadable. */
enum Changes {
    OF_STATE,
    OF_MESSAGE,

    /** The codec copies a value that it has already accepted, so no change is refused. */
    OF_COPY;

    /** Returns why the object is refused; null when it is not. */
    @Nullable
    String refusalOf(Change change) {
        return this == OF_COPY ? null : change.why();
    }

    /**
     * The same for a field whose value is dropped. An empty field of a message is no loss, so a message can gain one in
     * a rolling update. A state would be saved without the field, which then returns with its initial value.
     */
    @Nullable
    String refusalOfLoss(Change loss, Shape.Slot slot, @Nullable Object value) {
        boolean empty = value == null
                || (slot.primitive() != null
                        && (value.equals(false)
                                || value.equals('\0')
                                || (value instanceof Number number && number.doubleValue() == 0)));
        return empty && this != OF_STATE ? null : refusalOf(loss);
    }
}
