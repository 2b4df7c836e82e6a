package outage.tradeoffs;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.File;
import java.time.Duration;
import java.util.Scanner;
import java.util.concurrent.Semaphore;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.WebClientRequestException;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;

/**
 * Sends HTTPS requests in turn with WebClient on Reactor Netty. Its argument is the server's certificate.
 * Each input line, "PORT KEEP_ALIVE MAX_IDLE_MILLIS REQUESTS PAUSE_MILLIS", starts with an empty pool. Its numbered
 * reply lists each request's latency in seconds, or "failed". An idle time of 0 keeps the default, which is unlimited.
 * The lines run concurrently, because their pauses can take minutes.
 */
public final class KeepAliveClient {
    private KeepAliveClient() {
    }

    public static void main(String[] arguments) throws Exception {
        SslContext tls = SslContextBuilder.forClient().trustManager(new File(arguments[0])).build();
        Scanner input = new Scanner(System.in);
        for (int number = 1; input.hasNext(); number++) {
            int port = input.nextInt();
            ConnectionProvider pool = createPool(input.nextBoolean(), input.nextLong());
            HttpClient http = HttpClient.create(pool).secure(spec -> spec.sslContext(tls));
            int requests = input.nextInt();
            long pauseMillis = input.nextLong();
            String prefix = "reply " + number + ": ";
            new Thread(() -> {
                try {
                    System.out.println(prefix + sendRequests(http, port, requests, pauseMillis));
                } catch (InterruptedException interrupted) {
                    Thread.currentThread().interrupt();
                } finally {
                    pool.dispose();
                }
            }).start();
        }
    }

    private static ConnectionProvider createPool(boolean keepAlive, long maxIdleMillis) {
        if (!keepAlive) return ConnectionProvider.newConnection();
        ConnectionProvider.Builder pool = ConnectionProvider.builder("api");
        if (maxIdleMillis > 0) pool.maxIdleTime(Duration.ofMillis(maxIdleMillis));
        return pool.build();
    }

    private static String sendRequests(HttpClient http, int port, int requests, long pauseMillis)
            throws InterruptedException {
        Semaphore released = new Semaphore(0);
        var connector = new ReactorClientHttpConnector(http.doOnDisconnected(connection -> released.release()));
        WebClient client = WebClient.builder().baseUrl("https://127.0.0.1:" + port).clientConnector(connector).build();
        String[] results = new String[requests];
        for (int i = 0; i < requests; i++) {
            if (i > 0) Thread.sleep(pauseMillis);
            released.drainPermits();
            long start = System.nanoTime();
            try {
                client.get().retrieve().bodyToMono(String.class).block();
                results[i] = Double.toString((System.nanoTime() - start) / 1e9);
                // The response can arrive before its connection is back in the pool, which would then open another.
                released.acquire();
            } catch (WebClientRequestException failure) {
                System.out.println(failure.getMessage());
                results[i] = "failed";
            }
        }
        return String.join(" ", results);
    }
}
