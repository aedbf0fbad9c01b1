package io.github.distributedsupervisor.boot.modular.billing;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.modular.catalog.Article;
import io.github.distributedsupervisor.boot.modular.stock.Shelf;
import java.util.ArrayList;
import java.util.List;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;

@Component
class Billing {
    @Autowired
    DistributedSupervisor supervisor;

    interface Invoice {
        void add(Article article);

        List<Article> articles();
    }

    @DurableEventListener("billing")
    void on(Shelf.Shipped event) {
        supervisor.entity(Invoice.class, event.order()).add(event.article());
    }

    @SupervisedEntity("invoice")
    static class InvoiceChild extends EntityChild<List<Article>> implements Invoice {
        InvoiceChild() {
            super(new ArrayList<>());
        }

        @Override
        public void add(Article article) {
            state().add(article);
            messages().to(Shelf.class, "main").refill(article);
        }

        @Override
        public List<Article> articles() {
            return state();
        }
    }
}
