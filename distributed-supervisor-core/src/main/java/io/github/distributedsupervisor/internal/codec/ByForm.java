package io.github.distributedsupervisor.internal.codec;

import java.time.ZonedDateTime;
import java.util.Locale;
import org.apache.fory.Fory;
import org.apache.fory.config.Config;
import org.apache.fory.context.ReadContext;
import org.apache.fory.context.WriteContext;
import org.apache.fory.serializer.Serializer;

/**
 * Inside a class that serializes itself, Fory writes some values without asking {@link GraphWriter}. This hands back
 * those that it would change, so that they get their {@link JdkForm}.
 */
final class ByForm<T> extends Serializer<T> {

    private ByForm(Config config, Class<T> type) {
        super(config, type, false, true);
    }

    static void registerWith(Fory fory) {
        fory.getTypeResolver()
                .registerInternalSerializer(ZonedDateTime.class, new ByForm<>(fory.getConfig(), ZonedDateTime.class));
        fory.getTypeResolver().registerInternalSerializer(Locale.class, new ByForm<>(fory.getConfig(), Locale.class));
    }

    @Override
    public void write(WriteContext context, T value) {
        context.writeRef(value);
    }

    @Override
    public T read(ReadContext context) {
        return type.cast(context.readRef());
    }
}
