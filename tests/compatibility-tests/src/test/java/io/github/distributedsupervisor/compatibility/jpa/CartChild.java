package io.github.distributedsupervisor.compatibility.jpa;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.hibernate.Hibernate;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.annotation.Transactional;

@Durable(separateSql = true)
@SupervisedChild(
        value = "cart",
        onDemand = true,
        answers = {DataAccessException.class, TransactionException.class})
class CartChild implements Cart, Child, Stateful<List<Object>> {

    private final EntityManager entities;
    private final JdbcTemplate jdbc;
    private List<Object> lines = new ArrayList<>();
    private @Nullable ChildContext context;

    CartChild(EntityManager entities, JdbcTemplate jdbc) {
        this.entities = entities;
        this.jdbc = jdbc;
    }

    @Override
    public void onStart(ChildContext newContext) {
        context = newContext;
    }

    @Override
    @Transactional
    public void add(String article) {
        lines.add(article);
        entities.persist(new Article(article));
    }

    @Override
    @Transactional
    public void checkOut(String article, Fault fault) {
        switch (fault) {
            case DUPLICATE_AT_FLUSH -> entities.persist(new Article(article));
            case STALE_VERSION -> {
                entities.find(Article.class, article).stock--;
                jdbc.update("update article set version = version + 1 where id = ?", article);
            }
            case DEFERRED_CONSTRAINT -> {
                jdbc.execute("create temporary table late (n int unique deferrable initially deferred)");
                jdbc.update("insert into late values (1), (1)");
            }
            case LOST_CONNECTION -> {
                Integer own = jdbc.queryForObject("select pg_backend_pid()", Integer.class);
                CompletableFuture.runAsync(
                                () -> jdbc.queryForObject("select pg_terminate_backend(?, 10000)", Boolean.class, own))
                        .join();
            }
        }
        lines.clear();
        Objects.requireNonNull(context).terminate();
    }

    @Override
    @Transactional
    public void keep(String article, Kept what) {
        lines.add(
                switch (what) {
                    case ENTITY -> entities.find(Article.class, article);
                    case COLLECTION -> entities.find(Article.class, article).tags;
                    case PROXY -> entities.getReference(Article.class, article);
                    case LOADED_PROXY -> {
                        Article proxy = entities.getReference(Article.class, article);
                        Hibernate.initialize(proxy);
                        yield proxy;
                    }
                });
    }

    @Override
    @Transactional
    public List<Object> lines() {
        return List.copyOf(lines);
    }

    @Override
    public List<Object> captureState() {
        return lines;
    }

    @Override
    public void restoreState(List<Object> saved) {
        lines = saved;
    }
}
