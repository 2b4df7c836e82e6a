package outage.lesson09;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.springframework.context.ApplicationContext;
import outage.support.App;

/** Users who each have a WebSocket to the chat server. */
final class Users implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final List<WebSocket> sockets = new CopyOnWriteArrayList<>();
    private final Semaphore echoes = new Semaphore(0);
    private final URI uri;

    Users(ApplicationContext app, int count) {
        uri = URI.create("ws://127.0.0.1:" + App.port(app) + "/chat");
        for (int i = 0; i < count; i++) {
            connect(Duration.ofMinutes(1)).join();
        }
    }

    CompletableFuture<Void> connect(Duration timeout) {
        return HTTP.newWebSocketBuilder().connectTimeout(timeout).buildAsync(uri, new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
                if (last) echoes.release();
                socket.request(1);
                return null;
            }
        }).thenAccept(sockets::add);
    }

    int connected() {
        return sockets.size();
    }

    /** Sends one message per user. */
    void send() {
        sockets.forEach(socket -> socket.sendText("hello", true).join());
    }

    void awaitEchoes() throws InterruptedException {
        assertThat(echoes.tryAcquire(sockets.size(), 1, TimeUnit.MINUTES)).as("every message was echoed").isTrue();
    }

    /** Sends one message per user, and returns how many the server finished per second. */
    double throughput() throws InterruptedException {
        long start = System.nanoTime();
        send();
        awaitEchoes();
        return sockets.size() * 1e9 / (System.nanoTime() - start);
    }

    @Override
    public void close() {
        sockets.forEach(WebSocket::abort);
    }
}
