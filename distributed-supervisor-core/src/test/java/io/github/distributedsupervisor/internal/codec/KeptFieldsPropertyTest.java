package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A new version saves a random state, the old one changes it at random, and the new one reads it. Each value of a new field
 * follows from the id of its object, so the old version can tell what the new one must find.
 */
class KeptFieldsPropertyTest {

    private static final String OF_BOTH = """
            static int ids;
            static String show(Collection<Item> items) { return items.stream().map(App::show).toList().toString(); }
            static java.util.function.Function<Cart, String> text() {
                return c -> c.n() + "/" + bonusOf(c) + show(c.list()) + show(c.set()) + c.map().keySet() + show(c.map().values())
                        + c.one().map(App::show) + c.boxes().stream().map(b -> b.n + "/" + labelOf(b) + show(b.items)).toList();
            }
            """;

    private static final String NEW = """
            enum Kind { GIFT, SALE }
            record Label(Kind kind, Set<Integer> ids) {}
            record Item(int id, int n, String tag) {}
            static class Box { int id, n; Label label; List<Item> items; }
            record Cart(int n, List<Item> list, Set<Item> set, Map<String, Item> map, Optional<Item> one, List<Box> boxes, long bonus) {}
            static String show(Item i) { return i.id() + ":" + i.n() + ":" + i.tag(); }
            static long bonusOf(Cart c) { return c.bonus(); }
            static String labelOf(Box b) { return b.label.kind().ordinal() + "" + b.label.ids(); }
            static Item item() { int id = ++ids; return new Item(id, 0, id % 5 == 0 ? null : "t" + id); }
            static List<Item> items(Random r) {
                return new ArrayList<>(java.util.stream.Stream.generate(App::item).limit(r.nextInt(4)).toList());
            }
            static java.util.function.Function<Random, Cart> random() {
                return r -> {
                    ids = 0;
                    Map<String, Item> map = new TreeMap<>();
                    items(r).forEach(i -> map.put("k" + r.nextInt(3), i));
                    List<Box> boxes = new ArrayList<>();
                    for (int i = r.nextInt(3); i > 0; i--) {
                        Box b = new Box();
                        b.id = ++ids;
                        b.label = new Label(Kind.values()[b.id % 2], Set.of(b.id));
                        b.items = items(r);
                        boxes.add(b);
                    }
                    return new Cart(0, items(r), new LinkedHashSet<>(items(r)), map, items(r).stream().findFirst(), boxes, 500);
                };
            }
            """;

    /** A change gives the next state, and whether that must be refused. */
    private static final String OLD = """
            record Item(int id, int n) {}
            static class Box { int id, n; List<Item> items; }
            record Cart(int n, List<Item> list, Set<Item> set, Map<String, Item> map, Optional<Item> one, List<Box> boxes) {}
            static boolean tagged(Item i) { return i != null && i.id() < 1000 && i.id() % 5 != 0; }
            static String show(Item i) { return i.id() + ":" + i.n() + ":" + (tagged(i) ? "t" + i.id() : null); }
            static long bonusOf(Cart c) { return 500; }
            static String labelOf(Box b) { return b.id % 2 + "[" + b.id + "]"; }
            static Item item() { return new Item(1000 + ++ids, 0); }
            static Item copy(Item i) { return new Item(i.id(), i.n()); }
            static Item more(Item i) { return new Item(i.id(), i.n() + 1); }
            static List<Item> copies(Collection<Item> all) { return new ArrayList<>(all.stream().map(App::copy).toList()); }
            static Cart copy(Cart c, Random r) {
                Map<String, Item> map = new TreeMap<>(c.map());
                map.replaceAll((key, i) -> copy(i));
                List<Box> boxes = new ArrayList<>();
                for (Box b : c.boxes()) {
                    Box other = new Box();
                    other.id = b.id;
                    other.n = b.n;
                    other.items = copies(b.items);
                    boxes.add(other);
                }
                List<Item> list = copies(c.list());
                Collections.shuffle(list, r);
                Collections.shuffle(boxes, r);
                return new Cart(c.n(), list, new LinkedHashSet<>(copies(c.set())), map, c.one().map(App::copy), boxes);
            }
            static java.util.function.BiFunction<Cart, Random, Map.Entry<Cart, Boolean>> change() {
                return (c, r) -> {
                    List<Item> list = c.list();
                    int at = list.isEmpty() ? -1 : r.nextInt(list.size());
                    Box box = c.boxes().isEmpty() ? null : c.boxes().get(r.nextInt(c.boxes().size()));
                    Cart next = c;
                    Item replaced = null;
                    switch (r.nextInt(14)) {
                        case 0 -> next = new Cart(c.n() + 1, new ArrayList<>(list), c.set(), c.map(), c.one(), c.boxes());
                        case 1 -> next = copy(c, r);
                        case 2 -> Collections.shuffle(list, r);
                        case 3 -> list.add(r.nextInt(list.size() + 1), item());
                        case 4 -> { if (at >= 0) list.remove(at); }
                        case 5 -> { if (at >= 0) c.map().put("k" + r.nextInt(3), list.remove(at)); }
                        case 6 -> { if (at >= 0) c.set().add(list.remove(at)); }
                        case 7 -> { if (at >= 0 && box != null) box.items.add(list.remove(at)); }
                        case 8 -> { if (box != null) box.n++; }
                        case 9 -> { if (at >= 0) list.set(at, more(list.get(at))); }
                        case 10 -> c.map().replaceAll((key, i) -> more(i));
                        case 11 -> { if (at >= 0) replaced = list.set(at, item()); }
                        case 12 -> { if (box != null) box.items.replaceAll(App::more); }
                        default -> next = new Cart(c.n(), list, c.set(), c.map(), c.one().map(App::more), c.boxes());
                    }
                    return Map.entry(next, tagged(replaced));
                };
            }
            """;

    @Test
    void eachValueStaysWithItsObjectOrTheChangeIsRefused(@TempDir Path folder) {
        Versions updated = Versions.compile(folder, OF_BOTH + NEW);
        Versions old = Versions.compile(folder, OF_BOTH + OLD);
        Function<Random, Object> randomState = updated.get("random");
        Function<Object, String> found = updated.get("text");
        Function<Object, String> expected = old.get("text");
        BiFunction<Object, Random, Map.Entry<Object, Boolean>> change = old.get("change");
        int refused = 0;
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            byte[] saved = HeldState.saved(updated, randomState.apply(random));
            HeldState child = HeldState.restored(old, saved);
            for (int step = 0; step < 12; step++) {
                assertThat(child.save()).as("a read with seed %d", seed).isEqualTo(saved);
                Map.Entry<Object, Boolean> next = change.apply(child.state, random);
                child.state = next.getKey();
                if (next.getValue()) {
                    assertThatThrownBy(child::save, "seed %d", seed).hasMessageContainingAll("'tag'", "replaces");
                    refused++;
                } else {
                    saved = child.save();
                    assertThat(found.apply(HeldState.restored(updated, saved).state))
                            .as("seed %d", seed)
                            .isEqualTo(expected.apply(child.state));
                }
                child = next.getValue() || random.nextInt(4) == 0 ? HeldState.restored(old, saved) : child;
            }
        }
        assertThat(refused).isBetween(20, 300);
    }
}
