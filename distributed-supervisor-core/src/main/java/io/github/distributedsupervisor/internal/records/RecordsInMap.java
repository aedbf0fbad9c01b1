package io.github.distributedsupervisor.internal.records;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The questions that the map answers, whoever owns the children. */
public abstract class RecordsInMap implements Records {

    protected final Registry map;

    protected RecordsInMap(Registry map) {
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
