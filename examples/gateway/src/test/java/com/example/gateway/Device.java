package com.example.gateway;

import java.net.URI;
import java.net.http.WebSocket;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** A charger with a real WebSocket. */
final class Device {

    private static final AtomicInteger CONNECTIONS = new AtomicInteger();

    final String site;
    final String id;
    volatile Connection connection;

    Device(String site, String id) {
        this.site = site;
        this.id = id;
    }

    String name() {
        return Charger.nameOf(site, id);
    }

    boolean isOnline() {
        return connection != null && connection.isOpen();
    }

    /** Leaves the earlier connection open, as after a change of the network. */
    Connection connect(int port) {
        Connection next = new Connection(port);
        connection = next;
        var unused = GatewayClient.HTTP
                .newWebSocketBuilder()
                .buildAsync(URI.create("ws://127.0.0.1:" + port + "/sockets/" + site + "/" + id), next)
                .exceptionally(failure -> {
                    next.ended = true;
                    return null;
                });
        return next;
    }

    /** Answers each command with a text that no other connection has. */
    static final class Connection implements WebSocket.Listener {

        final int port;
        final String answer = "ok-" + CONNECTIONS.incrementAndGet();
        final Queue<Integer> limits = new ConcurrentLinkedQueue<>();
        volatile boolean ended;
        volatile boolean answers = true;
        private volatile WebSocket socket;
        private final StringBuilder line = new StringBuilder();
        private CompletableFuture<?> sent = CompletableFuture.completedFuture(null);

        private Connection(int port) {
            this.port = port;
        }

        boolean isOpen() {
            return socket != null && !ended;
        }

        void abort() {
            ended = true;
            socket.abort();
        }

        @Override
        public void onOpen(WebSocket opened) {
            socket = opened;
            opened.request(Long.MAX_VALUE);
        }

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence text, boolean last) {
            line.append(text);
            if (last) {
                String[] parts = line.toString().split(" ", 2);
                line.setLength(0);
                if (parts[0].equals("limit")) {
                    limits.add(Integer.valueOf(parts[1]));
                } else if (answers) {
                    sent = sent.thenCompose(earlier -> from.sendText(parts[0] + " " + answer, true));
                }
            }
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket from, int status, String reason) {
            ended = true;
            return null;
        }

        @Override
        public void onError(WebSocket from, Throwable failure) {
            ended = true;
        }
    }
}
