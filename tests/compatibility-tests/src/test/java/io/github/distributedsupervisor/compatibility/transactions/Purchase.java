package io.github.distributedsupervisor.compatibility.transactions;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

@Entity
class Purchase {
    @Id
    @GeneratedValue
    @Nullable
    UUID id;

    String cart = "";
    String articles = "";

    Purchase() {}

    Purchase(String cart, String articles) {
        this.cart = cart;
        this.articles = articles;
    }
}
