package io.github.distributedsupervisor.compatibility.transactions;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;

@Entity
class Article {
    @Id
    String id = "";

    long stock;

    @Version
    long version;
}
