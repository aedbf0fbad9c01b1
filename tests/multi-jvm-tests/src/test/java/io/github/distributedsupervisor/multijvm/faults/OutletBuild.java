package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import javax.tools.ToolProvider;

/** The two versions of the outlet. The second has a bonus in its state and in each item, which its orders raise. */
enum OutletBuild {
    BLUE("""
            record Item(String sku, long quantity) {
                Item(String sku) { this(sku, 0); }
                Item ordered() { return new Item(sku, quantity + 1); }
            }
            record Contents(long orders, List<Item> items) {
                Contents() { this(0, List.of()); }
                Contents ordered(List<Item> next) { return new Contents(orders + 1, next); }
                Basket.Totals totals() {
                    return new Basket.Totals(orders, items.stream().mapToLong(Item::quantity).sum(), 0, 0);
                }
            }
            """),
    GREEN("""
            record Item(String sku, long quantity, long bonus) {
                Item(String sku) { this(sku, 0, 0); }
                Item ordered() { return new Item(sku, quantity + 1, bonus + 1); }
            }
            record Contents(long orders, List<Item> items, long bonus) {
                Contents() { this(0, List.of(), 0); }
                Contents ordered(List<Item> next) { return new Contents(orders + 1, next, bonus + 1); }
                Basket.Totals totals() {
                    return new Basket.Totals(orders, items.stream().mapToLong(Item::quantity).sum(),
                            bonus, items.stream().mapToLong(Item::bonus).sum());
                }
            }
            """);

    private static final String OF_BOTH = """
            package io.github.distributedsupervisor.multijvm.outlet;

            import io.github.distributedsupervisor.*;
            import java.util.*;
            import org.springframework.context.ApplicationEventPublisher;
            import org.springframework.stereotype.Component;
            import org.springframework.transaction.annotation.Transactional;

            @Component
            class Colour implements Edition {
                public String colour() { return "%s"; }
            }

            @SupervisedEntity("basket")
            class BasketEntity extends EntityChild<Contents> implements Basket {
                private final Journal journal;
                private final Prices prices;
                private final ApplicationEventPublisher events;

                BasketEntity(Journal journal, Prices prices, ApplicationEventPublisher events) {
                    super(new Contents());
                    this.journal = journal;
                    this.prices = prices;
                    this.events = events;
                }

                @Transactional
                public void order(String request, String sku) {
                    List<Item> items = new ArrayList<>(state().items());
                    if (items.stream().noneMatch(item -> item.sku().equals(sku))) {
                        items.add(new Item(sku));
                    }
                    items.replaceAll(item -> item.sku().equals(sku) ? item.ordered() : item);
                    setState(state().ordered(items));
                    journal.write("line", id(), request, prices.price());
                    events.publishEvent(new Ordered(request));
                }

                public Totals totals() { return state().totals(); }
            }
            """;

    private final String state;

    OutletBuild(String state) {
        this.state = state;
    }

    String colour() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the class path of this build. */
    String compileInto(Path parent) throws IOException {
        Path folder = Files.createDirectories(parent.resolve(colour())).toAbsolutePath();
        Path source = Files.writeString(folder.resolve("BasketEntity.java"), OF_BOTH.formatted(colour()) + state);
        String libraries = ClassPaths.ofTheBuild();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        errors,
                        "-proc:none",
                        "-parameters",
                        "-cp",
                        libraries,
                        "-d",
                        folder.toString(),
                        source.toString());
        assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
        return libraries + File.pathSeparator + folder;
    }
}
