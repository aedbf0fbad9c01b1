package io.github.distributedsupervisor.boot.webhooks;

import io.github.distributedsupervisor.boot.DurableEvent;
import io.github.distributedsupervisor.boot.DurableEventListener;

/** Sends each endpoint its notices in order, and exports for many tenants. The guide shows these lines. */
class Webhooks {

    record Notice(String endpoint, int number) {}

    record Export(String tenant, int number) {}

    /** Stands for the HTTP client. */
    interface Client {
        void post(Notice notice, String idempotencyKey) throws Exception;

        void upload(Export export) throws Exception;
    }

    private final Client client;

    Webhooks(Client client) {
        this.client = client;
    }

    @DurableEventListener(value = "webhook", key = "#event.endpoint", timeout = "10s")
    void send(Notice event) throws Exception {
        client.post(event, DurableEvent.id());
    }

    @DurableEventListener(value = "export", key = "#event.tenant", concurrency = 8, concurrencyPerKey = 5)
    void export(Export event) throws Exception {
        client.upload(event);
    }
}
