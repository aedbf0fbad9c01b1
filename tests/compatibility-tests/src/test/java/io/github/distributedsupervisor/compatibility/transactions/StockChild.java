package io.github.distributedsupervisor.compatibility.transactions;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.SupervisedChild;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.server.ResponseStatusException;

/** Is not {@code Stateful}: its state is a row of the shop. All of its methods have a transaction. */
@Transactional
@Durable(transactional = true)
@SupervisedChild(value = "stock", onDemand = true, answers = ResponseStatusException.class)
class StockChild implements Stock, Child {

    private final Articles articles;
    private final Services services;
    private Article article;
    private ChildContext context;

    StockChild(Articles articles, Services services) {
        this.articles = articles;
        this.services = services;
    }

    @Override
    public void onStart(ChildContext newContext) {
        context = newContext;
        article = articles.findById(context.id())
                .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND, "There is no such article."));
    }

    @Override
    public long take(String request, long count) {
        article.stock -= count;
        if (article.stock < 0) {
            throw new ResponseStatusException(HttpStatus.GONE, "Sold out.");
        }
        article = articles.save(article);
        services.runStep(request, context);
        return article.stock;
    }

    @Override
    public long left() {
        return article.stock;
    }
}
