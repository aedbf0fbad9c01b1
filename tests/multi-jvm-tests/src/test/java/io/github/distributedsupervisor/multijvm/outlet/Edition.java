package io.github.distributedsupervisor.multijvm.outlet;

/** What a user sees of the build. */
public interface Edition {

    String colour();
}
