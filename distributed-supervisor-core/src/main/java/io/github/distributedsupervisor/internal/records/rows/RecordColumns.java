package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RecordFormat;
import java.io.IOException;

/** The values of a record that its row repeats in columns. */
public record RecordColumns(String type, String phase, boolean removed, long incarnation, long revision) {

    /** Reads them from the bytes of a record, without any class of the application. */
    public static RecordColumns of(byte[] content) throws IOException {
        ChildRecord record = RecordFormat.fromBytes(content);
        return new RecordColumns(
                record.spec().type(), record.phase().name(), !record.live(), record.incarnation(), record.revision());
    }
}
