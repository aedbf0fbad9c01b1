package io.github.distributedsupervisor.multijvm.bookings;

/** An entity with work that always fails, and with healthy work that collects notes. */
public interface Shaky {

    String TYPE = "shaky";

    void fail();

    void setFailingReminder();

    void note(String text);

    String notes();
}
