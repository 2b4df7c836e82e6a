package outage.lesson07;

import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;
import reactor.util.retry.Retry;

/** Ways to call one server, which differ in how many TCP connections they open. */
public final class Clients {
    private Clients() {
    }

    /** Pays for a handshake in every request, and leaves a local port in TIME_WAIT for a minute. */
    public static WebClient connectionPerRequest() {
        // real: ConnectionProvider.newConnection()
        return webClient(HttpClient.create(ConnectionProvider.newConnection()));
    }

    /** Asks the server to close first. Every request still pays for a handshake. */
    public static WebClient serverClosesFirst() {
        // real: Connection: close
        return WebClient.builder().defaultHeader("Connection", "close").build();
    }

    /** The fix: requests reuse the connections of the pool. */
    public static WebClient pooled(ConnectionProvider pool) {
        // real: HttpClient.create(pool)
        return webClient(HttpClient.create(pool));
    }

    /** A retry is no fix, because each attempt needs its own connection. */
    public static <T> Mono<T> withRetries(Mono<T> request) {
        // real: retryWhen(Retry.max(3))
        return request.retryWhen(Retry.max(3));
    }

    private static WebClient webClient(HttpClient http) {
        return WebClient.builder().clientConnector(new ReactorClientHttpConnector(http)).build();
    }
}
