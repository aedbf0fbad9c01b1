package com.example.gateway;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** Uses one replica over HTTP. */
record GatewayClient(int port) {

    static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Returns the body, or the status if that is not 200. */
    String send(String method, String path) {
        return sendAsync(method, path).join();
    }

    CompletableFuture<String> sendAsync(String method, String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .timeout(Duration.ofSeconds(40))
                .build();
        return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .handle((response, failure) -> failure != null
                        ? failure.toString()
                        : response.statusCode() == 200 ? response.body() : "status " + response.statusCode());
    }

    CompletableFuture<String> start(Device device) {
        return sendAsync("POST", "/sites/" + device.site + "/chargers/" + device.id + "/start");
    }

    Map<String, String> chargers() {
        return JsonMapper.shared().readValue(send("GET", "/chargers"), new TypeReference<>() {});
    }

    /** Has only the failure if there is one. */
    List<String> chargersOf(String site) {
        String body = send("GET", "/sites/" + site + "/chargers");
        return body.startsWith("[") ? JsonMapper.shared().readValue(body, new TypeReference<>() {}) : List.of(body);
    }
}
