package io.github.distributedsupervisor.internal.store;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Records;
import io.github.distributedsupervisor.internal.records.Registry;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The questions that the map answers, whoever owns the children. */
public abstract class RecordsInMap implements Records {

    final Registry map;

    RecordsInMap(Registry map) {
        this.map = map;
    }

    @Override
    public List<ChildRecord> suspects() {
        return map.suspects();
    }

    @Override
    public @Nullable Set<String> takeChanged() {
        return map.takeChanged();
    }

    @Override
    public void memberLeft() {
        map.memberLeft();
    }

    @Override
    public boolean losesRecordsWith(int lostBackups) {
        return !isStored() && map.losesRecordsWith(lostBackups);
    }
}
