package outage.lesson09;

import java.util.Map;
import java.util.function.Function;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.web.reactive.HandlerMapping;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import org.springframework.web.reactive.handler.SimpleUrlHandlerMapping;
import org.springframework.web.reactive.socket.WebSocketHandler;
import org.springframework.web.reactive.socket.WebSocketMessage;
import org.springframework.web.reactive.socket.server.WebSocketService;
import org.springframework.web.reactive.socket.server.support.HandshakeWebSocketService;
import org.springframework.web.reactive.socket.server.upgrade.ReactorNettyRequestUpgradeStrategy;
import reactor.core.publisher.Mono;

@Profile({"webflux-jdbc", "webflux-r2dbc"})
@Configuration
public class WebFluxChat implements WebFluxConfigurer {
    /** Broken: JDBC blocks the event loop, so only one query per loop can run at a time. */
    @Bean
    @Profile("webflux-jdbc")
    HandlerMapping blocking(JdbcTemplate jdbc) {
        return chat(text -> Mono.fromCallable(() -> jdbc.update(Queries.SAVE, text)));
    }

    /** Fixed: a query holds no thread while it waits. */
    @Bean
    @Profile("webflux-r2dbc")
    HandlerMapping nonBlocking(DatabaseClient r2dbc) {
        return chat(text -> r2dbc.sql(Queries.SAVE).bind(0, text).then());
    }

    private static HandlerMapping chat(Function<String, Mono<?>> save) {
        WebSocketHandler handler = session -> session.send(session.receive()
            .map(WebSocketMessage::getPayloadAsText)
            .concatMap(text -> save.apply(text).thenReturn(text))
            .map(session::textMessage));
        return new SimpleUrlHandlerMapping(Map.of("/chat", handler), -1);
    }

    /** This is needed only because the other examples put Tomcat on the class path. */
    @Override
    public WebSocketService getWebSocketService() {
        return new HandshakeWebSocketService(new ReactorNettyRequestUpgradeStrategy());
    }
}
