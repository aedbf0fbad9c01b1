package io.github.distributedsupervisor.boot.modular.stock;

import io.github.distributedsupervisor.boot.modular.catalog.Article;

public interface Shelf {

    record Shipped(String order, Article article) {}

    void refill(Article article);
}
