/**
 * Turns messages, answers, arguments and states into bytes and back. Fory writes the simple values and the classes that
 * serialize themselves. The classes here decide how fields, constants and collections are named in the bytes, so that
 * these can be read, or refused with the cause, after the application's classes have changed.
 *
 * <p>Inside a class that serializes itself, a missing class ends the reading, and the bytes have no length by which to
 * skip the object. A second reader then begins again, and gives the class a {@code StandIn} or null for each missing
 * part. The result is dropped with its field, or becomes a {@code SavedObject}.
 */
@NullMarked
package io.github.distributedsupervisor.internal.codec;

import org.jspecify.annotations.NullMarked;
