package io.github.distributedsupervisor.compatibility.plainspring;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import org.hibernate.envers.RevisionEntity;
import org.hibernate.envers.RevisionListener;
import org.hibernate.envers.RevisionNumber;
import org.hibernate.envers.RevisionTimestamp;

@Entity
@RevisionEntity(Revision.Listener.class)
class Revision {

    @Id
    @GeneratedValue
    @RevisionNumber
    long id;

    @RevisionTimestamp
    long millis;

    public static class Listener implements RevisionListener {
        @Override
        public void newRevision(Object revision) {
            Script.reach(Point.ENVERS_REVISION);
        }
    }
}
