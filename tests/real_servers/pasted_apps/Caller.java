package app;

import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Has HTTP clients that are created in the usual ways, and the API that they call. */
@RestController
public class Caller {
    /** The default pool holds 500 requests and queues 1,000. With more, a slow machine alone would fail some. */
    private static final int MAX_UNDER_WAY = 1000;

    private final WebClient web;
    private final Map<String, UnaryOperator<String>> clients;
    private final AtomicInteger missing = new AtomicInteger();
    private volatile CompletableFuture<String> allArrived;

    Caller(WebClient.Builder webBuilder, RestClient.Builder restBuilder) {
        web = webBuilder.build();
        clients = Map.of("web-builder", post(web), "web-create", post(WebClient.create()),
            "rest-builder", post(restBuilder.build()), "rest-create", post(RestClient.create()),
            "rest-jdk", post(RestClient.builder().requestFactory(new JdkClientHttpRequestFactory()).build()));
    }

    /** Sends a POST, which no client retries. */
    @GetMapping("/call")
    String call(String client, int port) {
        try {
            return clients.get(client).apply("http://127.0.0.1:" + port + "/api/port");
        } catch (RuntimeException error) {
            return "failed: " + error;
        }
    }

    @GetMapping("/load")
    String load(HttpServletRequest request, int rate, int count, int millis) {
        Mono<String> call = get(request, "/api/slow?millis=" + millis);
        return countResults(Flux.interval(Duration.ofSeconds(1).dividedBy(rate)).onBackpressureBuffer().take(count)
            .flatMap(number -> call, MAX_UNDER_WAY));
    }

    /** Succeeds only if the pool carries all requests at once. The first failure releases the others. */
    @GetMapping("/burst")
    String burst(HttpServletRequest request, int count) {
        missing.set(count);
        allArrived = new CompletableFuture<>();
        Mono<String> call = get(request, "/api/barrier").doOnNext(result -> allArrived.complete("released"));
        return countResults(Flux.range(0, count).flatMap(number -> call, count));
    }

    @RequestMapping("/api/port")
    String port(HttpServletRequest request) {
        return Integer.toString(request.getRemotePort());
    }

    @GetMapping("/api/slow")
    CompletableFuture<String> slow(int millis) {
        return new CompletableFuture<String>().completeOnTimeout("ok", millis, TimeUnit.MILLISECONDS);
    }

    @GetMapping("/api/barrier")
    CompletableFuture<String> barrier() {
        if (missing.decrementAndGet() == 0) allArrived.complete("ok");
        return allArrived;
    }

    private Mono<String> get(HttpServletRequest request, String path) {
        return web.get().uri("http://127.0.0.1:" + request.getLocalPort() + path).retrieve().bodyToMono(String.class)
            .onErrorResume(error -> Mono.just(error.getMessage()));
    }

    private static String countResults(Flux<String> results) {
        return results.collect(Collectors.groupingBy(result -> result, Collectors.counting())).block().toString();
    }

    private static UnaryOperator<String> post(WebClient client) {
        return url -> client.post().uri(url).retrieve().bodyToMono(String.class).block();
    }

    private static UnaryOperator<String> post(RestClient client) {
        return url -> client.post().uri(url).retrieve().body(String.class);
    }
}
