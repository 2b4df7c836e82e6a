package outage.tradeoffs;

import java.io.IOException;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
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

/** A Spring Boot application on Tomcat that offers a taxi's position by polling, long polling and a WebSocket. */
@EnableAutoConfiguration
@EnableWebSocket
@RestController
public class TaxiServer extends TextWebSocketHandler implements WebSocketConfigurer {
    private final Queue<DeferredResult<String>> waiting = new ConcurrentLinkedQueue<>();
    private final Set<WebSocketSession> sessions = ConcurrentHashMap.newKeySet();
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
        position = "{\"id\":\"taxi-0001\",\"lat\":37.5665350,\"lng\":126.9779692,\"t\":"
                + System.currentTimeMillis() + "}";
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
