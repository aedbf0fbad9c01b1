package io.github.distributedsupervisor.compatibility.payloads;

import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import tools.jackson.databind.JsonNode;

/** The values that applications put into events. */
@SuppressWarnings("serial")
final class Payloads {

    private Payloads() {}

    interface Fact {}

    record Holder(Object value) implements Fact {}

    record Hook(HttpStatus status, HttpStatusCode code, HttpMethod method, List<MediaType> types, JsonNode body)
            implements Fact {}

    @Entity
    static class Order implements Fact {
        @Id
        long id;
    }

    static class RushOrder extends Order {}

    @Embeddable
    record Address(String city) {}

    static class OwnList extends ArrayList<Object> {
        OwnList() {}

        OwnList(Object element) {
            super(List.of(element));
        }
    }

    static class Hidden implements Fact {
        final transient @Nullable Object payload;

        Hidden(@Nullable Object payload) {
            this.payload = payload;
        }
    }

    static class Inherited extends Hidden {
        Inherited(Object payload) {
            super(payload);
        }
    }

    static class Filled implements Fact {
        final transient List<String> items = new ArrayList<>();

        Filled() {}

        Filled(String item) {
            items.add(item);
        }
    }

    static class Rejected extends RuntimeException implements Fact {
        final transient String reason;

        Rejected(String reason) {
            this.reason = reason;
        }
    }

    static class Sourced extends ApplicationEvent implements Fact {
        Sourced(Object source) {
            super(source);
        }
    }

    static class Restored implements Serializable {
        transient String text;

        Restored(String text) {
            this.text = text;
        }

        private void writeObject(ObjectOutputStream out) throws IOException {
            out.defaultWriteObject();
            out.writeUTF(text);
        }

        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
            text = in.readUTF();
        }
    }

    static class Cached implements Fact {
        final transient Logger log = LoggerFactory.getLogger(Cached.class);
        final transient ReentrantLock lock = new ReentrantLock();
        String text = "a";
        private transient int hash;
        private transient @Nullable String upper;

        String getUpper() {
            upper = upper != null ? upper : text.toUpperCase(Locale.ROOT);
            return upper;
        }

        @Override
        public int hashCode() {
            hash = hash != 0 ? hash : text.hashCode();
            return hash;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Cached cached && cached.text.equals(text);
        }
    }
}
