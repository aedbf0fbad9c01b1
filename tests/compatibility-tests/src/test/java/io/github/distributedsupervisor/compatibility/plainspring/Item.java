package io.github.distributedsupervisor.compatibility.plainspring;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PostPersist;
import jakarta.persistence.PreUpdate;
import jakarta.persistence.Version;
import org.hibernate.annotations.TenantId;
import org.hibernate.envers.Audited;

@Entity
@Audited
class Item {

    @Id
    String id;

    @Column(unique = true)
    String code;

    @TenantId
    String tenant;

    @Version
    Long version;

    int points;

    Item() {}

    Item(String id, String code) {
        this.id = id;
        this.code = code;
    }

    @PreUpdate
    void beforeUpdate() {
        Script.reach(Point.PRE_UPDATE);
    }

    @PostPersist
    void afterInsert() {
        Script.reach(Point.POST_PERSIST);
    }

    @Override
    public String toString() {
        return points + " points in version " + version;
    }
}
