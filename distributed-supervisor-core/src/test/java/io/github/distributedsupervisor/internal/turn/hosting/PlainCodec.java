package io.github.distributedsupervisor.internal.turn.hosting;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.nio.charset.StandardCharsets;

/** Encodes only strings. */
public final class PlainCodec implements MessageCodec {

    @Override
    public byte[] encode(Object value) {
        if (value instanceof String text) {
            return text.getBytes(StandardCharsets.UTF_8);
        }
        throw new InvalidMessageException("only strings", null);
    }

    @Override
    public Object decode(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
