package io.github.distributedsupervisor.internal.protocol;

/** The stored bytes of {@code ForyMessageCodecTest} name this class, so it keeps its package. */
public interface Reply {

    record Lost(String cause) implements Reply {}
}
