package outage.tradeoffs;

import java.io.IOException;
import java.util.Locale;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.async.DeferredResult;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.config.annotation.EnableWebSocket;
import org.springframework.web.socket.config.annotation.WebSocketConfigurer;
import org.springframework.web.socket.config.annotation.WebSocketHandlerRegistry;
import org.springframework.web.socket.handler.TextWebSocketHandler;
import outage.lesson09.CompressionConfig;

/** A Spring Boot application on Tomcat that offers a taxi's position by polling, long polling and a WebSocket. */
@EnableAutoConfiguration
@EnableWebSocket
@Import(CompressionConfig.class)
@RestController
public class TaxiServer extends TextWebSocketHandler implements WebSocketConfigurer {
    /** About 30 m, which a taxi in a city covers between two reports. */
    private static final double STEP_DEGREES = 0.0003;

    private final Queue<DeferredResult<String>> waiting = new ConcurrentLinkedQueue<>();
    private final Set<WebSocketSession> sessions = ConcurrentHashMap.newKeySet();
    private final Random random = new Random(1);
    private double latitude = 37.5665350;
    private double longitude = 126.9779692;
    private double heading;
    private volatile String position = "";

    public static void main(String[] arguments) {
        TaxiServer server = SpringApplication.run(TaxiServer.class, arguments).getBean(TaxiServer.class);
        Executors.newSingleThreadScheduledExecutor()
            .scheduleAtFixedRate(server::move, 0, Long.getLong("taxi.millis"), TimeUnit.MILLISECONDS);
        EchoConsole.run();
    }

    @GetMapping("/position")
    String position() {
        return position;
    }

    @GetMapping("/next")
    DeferredResult<String> next() {
        var result = new DeferredResult<String>();
        waiting.add(result);
        return result;
    }

    @Override
    public void afterConnectionEstablished(WebSocketSession session) {
        sessions.add(session);
    }

    @Override
    public void afterConnectionClosed(WebSocketSession session, CloseStatus status) {
        sessions.remove(session);
    }

    @Override
    public void registerWebSocketHandlers(WebSocketHandlerRegistry registry) {
        registry.addHandler(this, "/chat").setAllowedOrigins("*");
    }

    private void move() {
        heading = (heading + 360 + random.nextDouble(-45, 45)) % 360;
        latitude += STEP_DEGREES * Math.cos(Math.toRadians(heading));
        longitude += STEP_DEGREES * Math.sin(Math.toRadians(heading));
        // A position has 88 bytes, as in the lab's workload.
        position = String.format(Locale.ROOT,
            "{\"id\":\"taxi-0001\",\"lat\":%.7f,\"lng\":%.7f,\"heading\":%6.2f,\"t\":%d}",
            latitude, longitude, heading, System.currentTimeMillis());
        for (int count = waiting.size(); count > 0; count--) waiting.remove().setResult(position);
        for (WebSocketSession session : sessions) {
            try {
                session.sendMessage(new TextMessage(position));
            } catch (IOException closed) {
                sessions.remove(session);
            }
        }
    }
}
