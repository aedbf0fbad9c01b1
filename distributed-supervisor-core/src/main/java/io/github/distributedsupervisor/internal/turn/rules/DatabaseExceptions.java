package io.github.distributedsupervisor.internal.turn.rules;

import java.lang.reflect.UndeclaredThrowableException;
import java.sql.SQLException;
import java.util.regex.Pattern;

/** Tells the exceptions of drivers and SQL libraries from those of the application, which may only have one as their cause. */
public final class DatabaseExceptions {

    private static final Pattern OF_LIBRARY = Pattern.compile("(org[.]springframework[.](dao|data|jdbc|orm|transaction)"
            + "|jakarta[.]persistence|org[.](hibernate|eclipse[.]persistence|jooq|jdbi|mybatis|apache[.]ibatis))[.].+");

    private DatabaseExceptions() {}

    public static boolean isOne(Throwable failure) {
        return failure instanceof SQLException
                || failure instanceof UndeclaredThrowableException
                || OF_LIBRARY.matcher(failure.getClass().getName()).matches();
    }
}
