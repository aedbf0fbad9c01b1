package io.github.distributedsupervisor.containers;

import com.jayway.jsonpath.DocumentContext;
import com.jayway.jsonpath.JsonPath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the page of a node shows.
 *
 * @param running how many children tick
 * @param duplicates how many ticks came from instances that had been replaced
 * @param shares how many children each node has, by its name
 * @param places on which node each child runs
 * @param ticks how many ticks each child has made, which is part of its state
 */
record Board(
        int running,
        int duplicates,
        Map<String, Integer> shares,
        Map<String, String> places,
        Map<String, Integer> ticks) {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    static Board at(String host, int port) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + host + ":" + port + "/api/board"))
                .timeout(Duration.ofSeconds(5))
                .build();
        try {
            return of(HTTP.send(request, BodyHandlers.ofString()).body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static Board of(String json) {
        DocumentContext page = JsonPath.parse(json);
        Map<String, Integer> shares = new TreeMap<>();
        page.<List<Map<String, Object>>>read("$.nodes[*]")
                .forEach(node -> shares.put((String) node.get("name"), (Integer) node.get("children")));
        Map<String, String> places = new TreeMap<>();
        Map<String, Integer> ticks = new TreeMap<>();
        for (Map<String, Object> tile : page.<List<Map<String, Object>>>read("$.tiles[*]")) {
            places.put((String) tile.get("name"), (String) tile.get("node"));
            ticks.put((String) tile.get("name"), (Integer) tile.get("ticks"));
        }
        return new Board(page.read("$.running"), page.read("$.duplicates"), shares, places, ticks);
    }

    /** Whether all children run, on exactly these nodes. */
    boolean shows(int children, List<String> nodes) {
        return running == children
                && shares.size() == nodes.size()
                && shares.keySet().containsAll(nodes)
                && shares.values().stream().mapToInt(Integer::intValue).sum() == children;
    }

    /** How many children run on another node than before. */
    long movedSince(Board before) {
        return places.entrySet().stream()
                .filter(place -> !place.getValue().equals(before.places.get(place.getKey())))
                .count();
    }
}
