/**
 * Turns messages, answers, arguments and states into bytes and back. Fory writes the simple values and the classes that
 * serialize themselves. The classes here decide how fields, constants and collections are named in the bytes, so that
 * these can be read, or refused with the cause, after the application's classes have changed.
 *
 * <p>Inside a class that serializes itself, a missing class ends the reading, and the bytes have no length by which to
 * skip the object. A second reader then begins again, and gives the class a {@code StandIn} or null for each missing
 * part. The result is dropped with its field, or becomes a {@code SavedObject}.
 *
 * <h2>Format 7</h2>
 *
 * <p>A <em>value</em> is a state, a message, an argument or an answer. Its bytes begin with {@code 0xF7} and the number
 * of the format. Null, texts, booleans, {@code Integer} and {@code Long} have short forms, because most answers are
 * such values. The serialization library Apache Fory writes simple values and classes that serialize themselves. The
 * library adds the names of classes, fields and constants, because Fory neither reports a lost field nor reads past a
 * missing class.
 *
 * <p>Fory promises no stable bytes between versions, so its version is fixed, and {@code Format7Test} opens stored
 * bytes. It creates some JDK classes without asking a filter; those get a serializer that refuses them. Jackson's CBOR
 * is stable, but needs constructors or annotations, and changes many collections.
 *
 * <h2>Values that change</h2>
 *
 * <p>The sender reads a value back, and {@code Comparison} walks through the original and the copy
 * together. Its Javadoc says when the comparison is skipped.
 *
 * <h2>Unknown fields</h2>
 *
 * <p>{@code KeptFields} holds the saved fields of a child's state that its classes lack. Their bytes cannot be copied,
 * because they refer to names and objects by number. So the values are read, as a {@code Verbatim} where no class takes
 * them, and written again in a {@code KeptShape}. {@code Successors} compares the {@code Places} of two states to find
 * the objects to which the values pass, and {@code Doubts} those for which that is unclear. A state without such fields takes none of these steps.
 *
 * <h2>Events and durable messages</h2>
 *
 * <p>{@code GraphWriter} shows each object of an event to a {@code DurableCheck}, so the check follows what is really
 * saved. A declaration does not tell whether a {@code transient} field is a payload or a cache. So
 * {@code TransientFields} compares it with the field of the copy, after it has called the methods that would fill a
 * cache. Only values with such fields pay for that reading.
 *
 * <p>Every reader accepts the classes in {@code WebValues}, but only events and durable messages may write them without
 * a setting. Their bytes can depend on a library's private fields, and a state outlives many versions of a library.
 *
 * <h2>Updating Fory</h2>
 *
 * <p>{@code ChangedClassesInFory}, {@code MissingClassesInFory} and {@code BoundedStreams} set private fields of Fory,
 * and {@code WriteLimit} wraps its allocator. Check them when its version changes.
 *
 * <p>To fuzz the reader, put the core's test class path and the jars of Jazzer 0.24 into {@code CLASSPATH}. Keep what
 * it finds, in Base64, in {@code src/test/resources/damaged}.
 *
 * <pre>{@code
 * target=io.github.distributedsupervisor.internal.codec.ReaderFuzzer
 * java $target corpus
 * java -Xmx400m com.code_intelligence.jazzer.Jazzer --target_class=$target \
 *   '--custom_hook_includes=none.**' \
 *   '--instrumentation_includes=io.github.distributedsupervisor.internal.**:org.apache.fory.**' \
 *   -max_total_time=1200 -timeout=20 -max_len=4096 corpus
 * }</pre>
 */
@NullMarked
package io.github.distributedsupervisor.internal.codec;

import org.jspecify.annotations.NullMarked;
