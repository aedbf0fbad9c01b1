package io.github.distributedsupervisor;

/** The file {@code pgbouncer.ini} for transaction mode. PgBouncer writes its log and {@code pgbouncer.pid} where it starts. */
public final class PgBouncerSettings {

    private PgBouncerSettings() {}

    /** The server is on the loopback address, and {@code server} has its user and its port. */
    public static String of(String database, String server, String address, int port, int connections) {
        return """
                [databases]
                %s = host=127.0.0.1 %s
                [pgbouncer]
                listen_addr = %s
                listen_port = %d
                unix_socket_dir =
                auth_type = any
                pool_mode = transaction
                default_pool_size = %d
                ignore_startup_parameters = extra_float_digits
                logfile = pgbouncer.log
                pidfile = pgbouncer.pid
                """.formatted(database, server, address, port, connections);
    }
}
