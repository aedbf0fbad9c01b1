package io.github.distributedsupervisor.multijvm.shop;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Has only entities, a durable listener and a job. */
// The test kit needs the core of its own build, and this application also runs with that of the last release.
@SpringBootApplication(proxyBeanMethods = false, excludeName = "io.github.distributedsupervisor.test.RealSupervisors")
@EnableScheduling
public class ShopApplication {

    public static final String LISTENER = "confirmation";
    public static final String ORDERED_LISTENER = "shipping";
    public static final String WITH_ORDERED_LISTENER = "shop.ordered-listener";
    public static final String JOB = "invoices";
    public static final String STOCK = "stock";

    /** Creates the tables. Orders and background work have no unique keys, so that repeated work shows. */
    public static final String SCHEMA = """
            create table orders (request varchar(40), cart varchar(40), ordinal int);
            create table background (kind varchar(20), request varchar(40), nanos bigint);
            create table counter (id int primary key, total int);
            insert into counter values (1, 0);
            """;
}
