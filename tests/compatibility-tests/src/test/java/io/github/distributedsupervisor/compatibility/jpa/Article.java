package io.github.distributedsupervisor.compatibility.jpa;

import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Entity
class Article {
    @Id
    String id = "";

    @Version
    @Nullable
    Long version;

    int stock;

    @ElementCollection
    List<String> tags = new ArrayList<>();

    Article() {}

    Article(String id) {
        this.id = id;
    }
}
