package io.github.distributedsupervisor.compatibility.transactions;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.transaction.annotation.Transactional;

@Durable(transactional = true)
@SupervisedChild(value = "cart", onDemand = true, answers = DataIntegrityViolationException.class)
class CartChild implements Cart, Child, Stateful<CartChild.Lines> {

    record Lines(List<String> articles) {}

    private final Purchases purchases;
    private final Vouchers vouchers;
    private final Services services;
    private List<String> articles = new ArrayList<>();
    private ChildContext context;

    CartChild(Purchases purchases, Vouchers vouchers, Services services) {
        this.purchases = purchases;
        this.vouchers = vouchers;
        this.services = services;
    }

    @Override
    public void onStart(ChildContext newContext) {
        context = newContext;
    }

    @Override
    @Transactional
    public int add(String article, String voucher, Duration reminder) {
        vouchers.save(new Voucher(voucher));
        context.remind(article, reminder);
        articles.add(article);
        return articles.size();
    }

    @Override
    @Transactional
    public Receipt checkOut(String key, String voucher) {
        vouchers.save(new Voucher(voucher));
        Purchase purchase = purchases.save(new Purchase(context.id(), String.join(",", articles)));
        context.terminate();
        services.runStep(key, context);
        return new Receipt(Objects.requireNonNull(purchase.id), List.copyOf(articles));
    }

    @Override
    @Transactional
    public void onSchedule(Due due) {
        articles.remove(due.name());
        services.note(context.id(), "released " + due.name());
        services.runStep(context.id(), context);
    }

    @Override
    public List<String> articles() {
        return List.copyOf(articles);
    }

    @Override
    public List<String> reminders() {
        return List.copyOf(context.reminders().keySet());
    }

    @Override
    public Lines captureState() {
        return new Lines(List.copyOf(articles));
    }

    @Override
    public void restoreState(Lines saved) {
        articles = new ArrayList<>(saved.articles());
    }
}
