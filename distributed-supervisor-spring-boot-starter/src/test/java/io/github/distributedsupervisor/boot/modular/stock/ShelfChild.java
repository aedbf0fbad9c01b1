package io.github.distributedsupervisor.boot.modular.stock;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.modular.catalog.Article;

@SupervisedEntity("shelf")
class ShelfChild implements Child, Shelf {
    @Override
    public void refill(Article article) {
        throw new AssertionError("this module is not under test");
    }
}
