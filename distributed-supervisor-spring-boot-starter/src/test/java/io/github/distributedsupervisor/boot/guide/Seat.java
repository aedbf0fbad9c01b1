package io.github.distributedsupervisor.boot.guide;

interface Seat {

    void reserve();

    void pay();

    boolean isTaken();
}
