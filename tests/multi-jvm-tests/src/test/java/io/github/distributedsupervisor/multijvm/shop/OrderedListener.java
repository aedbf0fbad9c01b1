package io.github.distributedsupervisor.multijvm.shop;

import io.github.distributedsupervisor.boot.DurableEventListener;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** A second listener, which gets the events of each cart in their order. */
@Component
@ConditionalOnProperty(ShopApplication.WITH_ORDERED_LISTENER)
class OrderedListener {

    private final BackgroundWork work;

    OrderedListener(BackgroundWork work) {
        this.work = work;
    }

    @DurableEventListener(value = ShopApplication.ORDERED_LISTENER, key = "#event.cart")
    @Transactional
    void ship(CartChild.OrderPlaced event) {
        work.insert("ORDERED_LISTENER", event.key());
    }
}
