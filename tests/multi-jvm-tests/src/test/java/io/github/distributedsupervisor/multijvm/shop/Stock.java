package io.github.distributedsupervisor.multijvm.shop;

/** The entity that gets a durable message for each order. */
public interface Stock {

    void reserve(String key);
}
