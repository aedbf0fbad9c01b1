package io.github.distributedsupervisor.multijvm.bookings;

import com.zaxxer.hikari.HikariDataSource;
import io.github.distributedsupervisor.DistributedSupervisor;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;

/**
 * Stands for the web server. Each connection has one line with a request, and gets one with the answer. The socket is a
 * file, because the test reaches that in each network namespace.
 */
final class Requests {

    private static final Logger LOG = LoggerFactory.getLogger(Requests.class);
    private static final int BACKLOG = 500;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final DistributedSupervisor supervisor;
    private final HikariDataSource pool;
    private final Traps traps;
    private final SendingService service;
    private final ObjectProvider<OrderListeners> orders;
    private final ObjectProvider<ShakyService> shaky;
    private final Path socket;

    Requests(
            DistributedSupervisor supervisor,
            HikariDataSource pool,
            Traps traps,
            SendingService service,
            ObjectProvider<OrderListeners> orders,
            ObjectProvider<ShakyService> shaky,
            Environment settings) {
        this.supervisor = supervisor;
        this.pool = pool;
        this.traps = traps;
        this.service = service;
        this.orders = orders;
        this.shaky = shaky;
        this.socket = Path.of(
                settings.getRequiredProperty(BookingApplication.SOCKETS),
                settings.getRequiredProperty("distributed-supervisor.node-name"));
    }

    @EventListener(ApplicationReadyEvent.class)
    void listen() throws IOException {
        Files.deleteIfExists(socket);
        ServerSocketChannel server =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket), BACKLOG);
        threads.execute(() -> accept(server));
    }

    private void accept(ServerSocketChannel server) {
        try (server) {
            while (true) {
                SocketChannel client = server.accept();
                threads.execute(() -> serve(client));
            }
        } catch (IOException e) {
            LOG.error("the node takes no more requests", e);
        }
    }

    private void serve(SocketChannel client) {
        try (client) {
            String line = new BufferedReader(Channels.newReader(client, StandardCharsets.UTF_8)).readLine();
            if (line != null) {
                client.write(StandardCharsets.UTF_8.encode(answerOrFailure(line.split(" ", -1)) + "\n"));
            }
        } catch (IOException e) {
            LOG.debug("the client has given up", e);
        }
    }

    private String answerOrFailure(String[] words) {
        try {
            return "ok " + answer(words);
        } catch (Book.Refusal e) {
            return "ok refused-" + e.getMessage();
        } catch (SQLException | RuntimeException e) {
            return "failed " + e.getClass().getSimpleName() + " "
                    + String.valueOf(e.getMessage()).replace('\n', ' ');
        }
    }

    private Object answer(String[] words) throws SQLException {
        return switch (words[0]) {
            case "catch" -> traps.catchNext(words[1], Point.valueOf(words[2]));
            case "release" -> release();
            case "borrow" -> borrow();
            case "shaky" -> shaky.getObject().answer(words[1], words[2]);
            case "total" ->
                words[1].startsWith(Purse.TYPE)
                        ? purse(words[1]).total()
                        : book(words[1]).total();
            case "TRANSFER" -> purse(words[1]).transfer(words[2], Long.parseLong(words[3]));
            case "CLOSE" -> purse(words[1]).close(words[2]);
            case "SEND", "ROLL_BACK" -> service.send(words[1], words[2], words[0].equals("ROLL_BACK"));
            case "PUBLISH", "PUBLISH_AND_ROLL_BACK" ->
                orders.getObject().publish(words[2], !words[0].equals("PUBLISH"));
            default -> change(words[0], book(words[1]), words[2], Long.parseLong(words[3]));
        };
    }

    private static long change(String how, Book book, String key, long amount) {
        return switch (how) {
            case "ADD" -> book.add(key, amount);
            case "PATIENT" -> book.addPatiently(key, amount);
            case "SLOW" -> book.addSlowly(key, amount);
            case "REMIND" -> book.addAndRemind(key, amount);
            case "REFUSE" -> book.refuse(key, amount);
            case "SETTLE" -> book.settle(key);
            default -> throw new IllegalArgumentException(how);
        };
    }

    private Book book(String name) {
        String[] typeAndId = name.split(":", -1);
        return supervisor.entity(typeAndId[0], typeAndId[1], Book.class);
    }

    private Purse purse(String name) {
        return supervisor.entity(Purse.TYPE, name.substring(name.indexOf(':') + 1), Purse.class);
    }

    private String release() {
        traps.release();
        return "released";
    }

    /** A request of the application itself. Returns how many connections others hold meanwhile. */
    private int borrow() throws SQLException {
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(true);
            return pool.getHikariPoolMXBean().getActiveConnections() - 1;
        }
    }
}
