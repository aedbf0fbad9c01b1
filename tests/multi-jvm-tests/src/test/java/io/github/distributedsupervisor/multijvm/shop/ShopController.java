package io.github.distributedsupervisor.multijvm.shop;

import io.github.distributedsupervisor.DistributedSupervisor;
import java.util.Objects;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the plain endpoint and the carts, with the same threads and the same pool. */
@RestController
class ShopController {

    private final JdbcTemplate sql;
    private final DistributedSupervisor supervisor;

    ShopController(JdbcTemplate sql, DistributedSupervisor supervisor) {
        this.sql = sql;
        this.supervisor = supervisor;
    }

    @PostMapping("/plain")
    @Transactional
    void plain() {
        Integer total = sql.queryForObject("select total from counter where id = 1 for update", Integer.class);
        sql.update("update counter set total = ? where id = 1", Objects.requireNonNull(total) + 1);
    }

    @PostMapping("/carts/{id}/orders/{key}")
    void checkOut(@PathVariable("id") String id, @PathVariable("key") String key) {
        Cart cart = supervisor.entity(Cart.class, id);
        if (id.equals(Cart.WITH_TIMEOUT)) {
            cart.checkOutWithTimeout(key);
        } else {
            cart.checkOut(key);
        }
    }

    @PostMapping("/carts/{id}/visits/{visit}/{call}")
    String visit(@PathVariable("id") String id, @PathVariable("visit") Visit visit, @PathVariable("call") String call) {
        return Integer.toString(visit.call(supervisor.entity(Cart.class, id), call));
    }

    @PostMapping("/carts/{id}/provider")
    void askProvider(@PathVariable("id") String id) {
        supervisor.entity(Cart.class, id).askProvider();
    }
}
