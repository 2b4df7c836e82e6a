package outage.lesson08;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.channel.Channel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;
import reactor.netty.resources.ConnectionProvider;

/** Shows when Reactor Netty checks maxIdleTime. This server never closes an idle connection. */
class IdleTimeTest {
    private final List<Channel> accepted = new CopyOnWriteArrayList<>();
    private final DisposableServer server = HttpServer.create().host("127.0.0.1").port(0)
        .doOnChannelInit((observer, channel, address) -> accepted.add(channel))
        .handle((request, response) -> response.sendString(Mono.just("ok"))).bindNow();
    private final ConnectionProvider.Builder builder = ConnectionProvider.builder("api");
    private ConnectionProvider pool;

    @AfterEach
    void stop() {
        pool.dispose();
        server.disposeNow();
    }

    @Test
    void expiredConnectionStaysOpenUntilTheNextRequestReplacesIt() throws InterruptedException {
        // real: maxIdleTime(ofSeconds(15))
        pool = builder.maxIdleTime(ofSeconds(15)).build();
        sendRequest();
        Thread.sleep(15_500);
        assertThat(accepted.get(0).isActive()).isTrue();

        sendRequest();
        assertThat(accepted).hasSize(2);
        await().atMost(Duration.ofMinutes(1)).until(() -> !accepted.get(0).isActive());
    }

    @Test
    void backgroundEvictionNeedsNoRequest() {
        pool = builder.maxIdleTime(ofSeconds(1)).evictInBackground(Duration.ofMillis(100)).build();
        sendRequest();
        await().atMost(Duration.ofMinutes(1)).until(() -> !accepted.get(0).isActive());
    }

    private void sendRequest() {
        HttpClient.create(pool).get().uri("http://127.0.0.1:" + server.port())
            .responseContent().aggregate().asString().block();
    }
}
