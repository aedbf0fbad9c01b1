package io.github.distributedsupervisor.compatibility.plainspring;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.SupervisedChild;
import org.springframework.transaction.annotation.Transactional;

/** Keeps its row in a field, like the {@code CustomerChild} of the manual. */
interface Customer {

    int add(int points) throws Desk.Refused;

    @Durable(transactional = true)
    @SupervisedChild(value = "customer", onDemand = true, answers = Desk.Refused.class)
    class CustomerChild implements Customer, Child {

        private final Items items;
        private Item item;

        CustomerChild(Items items) {
            this.items = items;
        }

        @Override
        public void onStart(ChildContext context) {
            item = items.findById(context.id()).orElseThrow();
        }

        @Override
        @Transactional(Office.JPA)
        public int add(int points) {
            if (points < 0) {
                throw new Desk.Refused(null);
            }
            item.points += points;
            items.findById(item.id).orElseThrow().points = item.points;
            return item.points;
        }
    }
}
