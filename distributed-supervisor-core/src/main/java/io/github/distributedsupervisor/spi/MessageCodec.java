package io.github.distributedsupervisor.spi;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import org.jspecify.annotations.Nullable;

/**
 * Converts messages, answers, arguments and states to bytes and back. Must be thread-safe.
 *
 * <p>The bytes come from the network, so an implementation must only instantiate classes that are allowed.
 *
 * <p>The following rules describe the default codec.
 *
 * <p>A collection keeps its order, comparator and capacity. A view, such as {@code keySet()}, arrives as a copy.
 *
 * <h2>Checks</h2>
 *
 * <p>A node reads states and arguments back before it saves them, which runs their constructors. If that fails, so does
 * the checkpoint. A state class that cannot be saved is reported at the first start of its type
 * ({@code childStateNotCaptured}). To find that out, the node may capture the state once.
 *
 * <p>A node compares a value with its copy if it has a record with code in its constructor, a class with
 * {@code readResolve}, or a class that serializes itself. Validation and defensive copies are no change. A value that
 * another thread changes while it is written is not refused.
 *
 * <h2>Events and durable messages</h2>
 *
 * <p>A {@code transient} field is accepted if the copy gets the same value again: from a constructor without
 * parameters, {@code readObject}, the field's getter, {@code hashCode} or {@code toString}. The {@code transient}
 * fields of the JDK and of libraries are not checked. A class counts as yours if one allowed package, with its
 * subpackages, contains both that class and the receiver or the event.
 *
 * <p>Events and durable messages can contain {@code HttpStatus}, {@code HttpStatusCode}, {@code HttpMethod},
 * {@code MediaType} and the {@code JsonNode} of Jackson 2 and 3 without a setting.
 * For any other class of a library, list its package in {@code distributed-supervisor.message-packages}.
 *
 * <p>The start checks the declared types in each listener's event, including nested fields, type arguments and the
 * subclasses of a sealed type. It fails for a JPA entity, and for a class or interface that is not allowed. Everything else is checked when it is sent, such as the content of an {@code Object} field or the
 * implementations of an interface. These rules do not apply if you have a {@code MessageCodec} of your own.
 *
 * <h2>Changed classes</h2>
 *
 * <p>A value is refused if elements of a set have become equal, or if a constructor rejects it. A removed field
 * needs {@code @RemovedFields}. Without that, only a state is read, and keeps the field's value for its next save.
 *
 * <p>With {@code @FormerName} on a field, the previous version also reads the new name. Fields are similar if both are
 * numbers, texts or enums, booleans, times, collections, or other objects.
 *
 * <p>Classes that serialize themselves ({@code writeObject}, {@code readObject}, {@code writeReplace},
 * {@code Externalizable}, exceptions, subclasses of JDK collections) must not be renamed or deleted, and their fields
 * must keep their names and types. Exceptions cannot gain or lose fields either. The fields do not matter if
 * {@code writeReplace} returns an object of another class, as in a protobuf message. The usual rules apply to the
 * objects inside such classes too. For example, a field with one of Guava's collections can be removed together with
 * the class of its elements. The removal fails only if the container's own code needs the missing objects while it
 * reads, as a comparator of yours does.
 *
 * <p>An anonymous class is refused, because the compiler numbers them, unless saved data already contains it. If the class of a collection's element loses its
 * supertype, the child gets a {@code ClassCastException}.
 *
 * <h2>The value of a new field</h2>
 *
 * <p>When a saved object lacks a field, the node looks for the value that your own code would have given it. It takes
 * the first of these that applies:
 *
 * <ol>
 *   <li>The value that a constructor without parameters sets, unless that constructor also chooses other values than
 *       the saved ones.
 *   <li>The value of Lombok's {@code @Builder.Default}.
 *   <li>The value in an object that the node constructs from copies of the saved values, with Kotlin's default
 *       arguments. The constructor must keep each argument in a field. For a record, add a constructor with the earlier
 *       components.
 *   <li>0 or null. This is accepted only for a record component, a constructor parameter, and a class that
 *       serializes itself.
 * </ol>
 *
 * <p>Step 3 does not work if an argument refers back to the object, as the order of an order line does. Give such a
 * class a private constructor without parameters.
 *
 * <h2>Renamed classes</h2>
 *
 * <p>List the renames in {@code META-INF/distributed-supervisor/renamed-classes.properties}. Each jar can have this
 * file.
 *
 * <pre>{@code
 * # a class that was renamed twice, and a package
 * com.shop.Basket=com.shop.Cart
 * com.shop.Cart=com.shop.ShoppingCart
 * com.shop.billing=com.billing
 * # a renamed and a removed field of a class that you cannot annotate
 * org.library.Money#cents=amount
 * org.library.Money#hash=
 * }</pre>
 *
 * <p>The node follows the lines to the first class that exists. If they lead to none, a class keeps its name, so you
 * can move a part of a package. Do not give an old name to a new class. The previous version reads the new name only if
 * it has the reverse line. The file is in UTF-8, and a malformed line fails the start.
 *
 * <h2>Untrusted bytes</h2>
 *
 * <p>Values from the network and the store contain class names. A node resolves such a name only if it is allowed, so
 * list only packages of plain data classes in {@code message-packages}. The exception of a child may also have a class
 * that the method declares, or an exception class of Java, Jakarta, Spring or Hibernate. A small message can describe
 * nested sets that take very long to hash. The reader reserves at most 128 MB for the containers of one value, but
 * cannot limit what the {@code readObject} of an allowed class allocates.
 *
 * <p>The library keeps Apache Fory at 1.6.0, because its bytes are stored. That version already limits the
 * decompression of its metadata, and its list of forbidden classes does not matter, because only allowed classes are
 * resolved. It can put an object of the wrong type into a field. The library refuses such a value after it was read,
 * but a {@code readObject}, {@code hashCode} or constructor of an allowed class may have used the field by then, which
 * can crash the process. So let only the application write to its tables.
 */
public interface MessageCodec {

    /**
     * Encodes a value.
     *
     * @param value the value, may be null
     * @return the bytes
     * @throws InvalidMessageException when the type is not allowed or cannot be encoded
     */
    byte[] encode(@Nullable Object value);

    /**
     * Checks that an immutable value could be sent to another node. Small immutable values are passed to children of the
     * same node without encoding. Without this check, a message could work for a child on the same node and fail for one
     * on another node.
     *
     * <p>The default encodes the value. Override this if there is a faster way.
     *
     * @param immutable the value
     * @throws InvalidMessageException when the type is not allowed or cannot be encoded
     */
    default void check(Object immutable) {
        encode(immutable);
    }

    /**
     * Decodes a value.
     *
     * @param bytes the result of {@link #encode}, possibly from another node with another version of the class
     * @return the value
     * @throws InvalidMessageException when the type is not allowed or the bytes do not fit it
     */
    @Nullable
    Object decode(byte[] bytes);
}
