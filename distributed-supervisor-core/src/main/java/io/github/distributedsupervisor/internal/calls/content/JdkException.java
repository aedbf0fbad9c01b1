package io.github.distributedsupervisor.internal.calls.content;

import java.lang.reflect.Constructor;
import java.net.URISyntaxException;
import java.nio.file.FileSystemException;
import java.sql.SQLException;
import java.text.ParseException;
import java.time.format.DateTimeParseException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The common exceptions of the JDK that have private fields, and the constructors that set these fields. */
enum JdkException {
    SQL(SQLException.class, String.class, String.class, int.class),
    FILE(FileSystemException.class, String.class, String.class, String.class),
    PARSE(ParseException.class, String.class, int.class),
    DATE(DateTimeParseException.class, String.class, CharSequence.class, int.class),
    URI(URISyntaxException.class, String.class, String.class, int.class);

    private final Class<?> type;

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    private final List<Class<?>> parameters;

    JdkException(Class<?> type, Class<?>... parameters) {
        this.type = type;
        this.parameters = List.of(parameters);
    }

    /** The entry for exactly this class; null without one. */
    static @Nullable JdkException of(Class<?> type) {
        for (JdkException each : values()) {
            if (each.type == type) {
                return each;
            }
        }
        return null;
    }

    Constructor<?> constructor() throws NoSuchMethodException {
        return type.getConstructor(parameters.toArray(Class<?>[]::new));
    }

    /** The arguments with which the constructor makes an equal exception, with null in place of the message. */
    @Nullable
    Object[] argumentsOf(Throwable thrown) {
        return switch (this) {
            case SQL -> {
                SQLException e = (SQLException) thrown;
                yield new Object[] {null, e.getSQLState(), e.getErrorCode()};
            }
            case FILE -> {
                FileSystemException e = (FileSystemException) thrown;
                yield new Object[] {e.getFile(), e.getOtherFile(), e.getReason()};
            }
            case PARSE -> new Object[] {null, ((ParseException) thrown).getErrorOffset()};
            case DATE -> {
                DateTimeParseException e = (DateTimeParseException) thrown;
                yield new Object[] {null, e.getParsedString(), e.getErrorIndex()};
            }
            case URI -> {
                URISyntaxException e = (URISyntaxException) thrown;
                yield new Object[] {e.getInput(), e.getReason(), e.getIndex()};
            }
        };
    }

    /** Whether the first argument of the constructor is the message. */
    boolean takesMessage() {
        return this != FILE && this != URI;
    }
}
