package outage.lesson07;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;
import outage.support.App;
import outage.support.Boot;
import outage.support.Relay;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;

class HandshakeTest {
    private static ConfigurableApplicationContext app;

    @BeforeAll
    static void start() {
        app = App.of(HandshakeApplication.class).load("lesson07/application.yml").web().start();
    }

    @AfterAll
    static void stop() {
        app.close();
    }

    @Test
    void onlyAPoolReusesItsConnection() {
        ConnectionProvider pool = ConnectionProvider.create("api", 1);
        assertThat(connectionsForTenRequests(Clients.connectionPerRequest())).isEqualTo(10);
        assertThat(connectionsForTenRequests(Clients.serverClosesFirst())).isEqualTo(10);
        assertThat(connectionsForTenRequests(Clients.pooled(pool))).isEqualTo(1);
        pool.dispose();
    }

    @Test
    void eachRetryOpensAnotherConnection() {
        try (Relay relay = new Relay(App.port(app))) {
            Mono<String> failing = get(Clients.connectionPerRequest(), relay.port(), "/missing");
            assertThatThrownBy(Clients.withRetries(failing)::block).hasMessageContaining("Retries exhausted");
            assertThat(relay.accepted()).isEqualTo(4);
        }
    }

    @Test
    void readTimeoutEndsTheWaitForASilentServer() {
        assertThat(Boot.httpReadTimeout(app)).hasSeconds(3);
        try (Relay relay = new Relay(App.port(app))) {
            relay.silence();
            // The properties apply only to clients from Spring Boot's builders.
            String url = "http://127.0.0.1:" + relay.port() + "/port";
            var unconfigured = CompletableFuture.supplyAsync(() -> new RestTemplate().getForObject(url, String.class));
            await().atMost(Duration.ofMinutes(1)).until(() -> relay.accepted() == 1);

            assertThat(failure(relay.port())).hasStackTraceContaining("ReadTimeoutException");
            relay.resume();
            assertThat(unconfigured.join()).isNotEmpty();
        }
    }

    @Test
    void eachVersionIgnoresTheOtherVersionsKey() {
        assertThat(configuresReadTimeout("spring.http.client.read-timeout")).isEqualTo(!Boot.isVersion4());
        assertThat(configuresReadTimeout("spring.http.clients.read-timeout")).isEqualTo(Boot.isVersion4());
    }

    @Test
    void webClientHasTheTimeoutOnlyOnBoot4() {
        Object connector = ReflectionTestUtils.getField(app.getBean(WebClient.Builder.class), "connector");
        assertThat(findReadTimeout(connector)).isEqualTo(Boot.isVersion4() ? Duration.ofSeconds(3) : null);
    }

    @Test
    void connectTimeoutEndsTheWaitForALostSyn() throws IOException {
        // Linux drops every further SYN once two connections wait in a backlog of one.
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                Socket first = new Socket(server.getInetAddress(), server.getLocalPort());
                Socket second = new Socket(server.getInetAddress(), server.getLocalPort())) {
            assertThat(first.isConnected() && second.isConnected()).isTrue();
            assertThat(failure(server.getLocalPort())).hasStackTraceContaining("timed out after 2000 ms");
        }
    }

    private static boolean configuresReadTimeout(String key) {
        try (var client = App.of(HandshakeApplication.class).set(key, "7s").start()) {
            Object factory = ReflectionTestUtils.getField(client.getBean(RestClient.Builder.class), "requestFactory");
            return Duration.ofSeconds(7).equals(findReadTimeout(factory));
        }
    }

    /** Reads the timeout from the Reactor Netty client of a request factory or a connector. */
    private static Duration findReadTimeout(Object owner) {
        return ((HttpClient) ReflectionTestUtils.getField(owner, "httpClient")).configuration().responseTimeout();
    }

    private static Throwable failure(int port) {
        RestClient client = app.getBean(RestClient.Builder.class).build();
        return catchThrowable(() -> client.get().uri("http://127.0.0.1:" + port).retrieve().toBodilessEntity());
    }

    private static int connectionsForTenRequests(WebClient client) {
        try (Relay relay = new Relay(App.port(app))) {
            get(client, relay.port(), "/port").repeat(9).blockLast();
            return relay.accepted();
        }
    }

    private static Mono<String> get(WebClient client, int port, String path) {
        return client.get().uri("http://127.0.0.1:" + port + path).retrieve().bodyToMono(String.class);
    }
}
