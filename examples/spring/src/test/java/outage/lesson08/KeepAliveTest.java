package outage.lesson08;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.coyote.http11.AbstractHttp11Protocol;
import org.apache.tomcat.util.net.AbstractEndpoint;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;
import outage.support.App;
import outage.support.Boot;
import outage.support.Relay;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;
import reactor.util.retry.Retry;

class KeepAliveTest {
    private static ConfigurableApplicationContext app;
    private static AbstractHttp11Protocol<?> tomcat;

    @BeforeAll
    static void start() {
        app = App.of(KeepAliveApplication.class).web().start();
        tomcat = Boot.tomcat(app);
    }

    @AfterAll
    static void stop() {
        app.close();
    }

    @Test
    void tomcatClosesAConnectionAfter100Requests() {
        ConnectionProvider pool = ConnectionProvider.create("one", 1);
        try (Relay relay = new Relay(App.port(app))) {
            get(HttpClient.create(pool), relay).repeat(499).blockLast();
            assertThat(relay.accepted()).isEqualTo(5);
        }
        pool.dispose();
    }

    @Test
    void defaultsAreThoseOfTheLesson() {
        assertThat(tomcat.getKeepAliveTimeout()).isEqualTo(60_000);
        assertThat(HttpClient.create().configuration().connectionProvider().maxConnections()).isEqualTo(500);
        assertThat(ConnectionProvider.builder("plain").build().maxConnections())
            .isEqualTo(2 * Math.max(8, Runtime.getRuntime().availableProcessors()));
    }

    @Test
    void requestThatCrossesTheFinFails() {
        tomcat.setKeepAliveTimeout(1500);
        var shortIdleTime = ConnectionProvider.builder("api").maxIdleTime(Duration.ofMillis(400)).build();
        // real: HttpClient.create()
        try (Race plain = new Race(HttpClient.create());
                // real: Connection: keep-alive
                Race header = new Race(HttpClient.create().headers(h -> h.set("Connection", "keep-alive")));
                Race retried = new Race(HttpClient.create());
                // real: ConnectionProvider.newConnection()
                Race neverReused = new Race(HttpClient.create(ConnectionProvider.newConnection()));
                Race fixed = new Race(HttpClient.create(shortIdleTime))) {
            AbstractEndpoint<?, ?> endpoint = ReflectionTestUtils.invokeMethod(tomcat, "getEndpoint");
            await().atMost(Duration.ofMinutes(1)).until(() -> endpoint.getConnections().isEmpty());

            for (Race race : List.of(plain, header)) {
                assertThatThrownBy(race.secondRequest()::block)
                    .hasMessageContaining("Connection prematurely closed BEFORE response");
            }
            // real: retryWhen(Retry.max(1))
            assertThat(retried.secondRequest().retryWhen(Retry.max(1)).block()).isNotEmpty();
            assertThat(neverReused.secondRequest().block()).isNotEmpty();
            assertThat(fixed.secondRequest().block()).isNotEmpty();
        } finally {
            tomcat.setKeepAliveTimeout(60_000);
        }
    }

    private static Mono<String> get(HttpClient http, Relay relay) {
        return http.get().uri("http://127.0.0.1:" + relay.port() + "/port").responseContent().aggregate().asString();
    }

    /** Sends a first request, and then keeps the server's FIN in transit until the second request has left. */
    private static final class Race implements AutoCloseable {
        private final Relay relay = new Relay(App.port(app));
        private final AtomicBoolean second = new AtomicBoolean();
        private final HttpClient http;

        Race(HttpClient client) {
            http = client.doAfterRequest((request, connection) -> {
                if (second.get()) relay.resume();
            });
            get(http, relay).block();
            relay.holdResponses();
        }

        Mono<String> secondRequest() {
            second.set(true);
            return get(http, relay);
        }

        @Override
        public void close() {
            relay.close();
        }
    }
}
