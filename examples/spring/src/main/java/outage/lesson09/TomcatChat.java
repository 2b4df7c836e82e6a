package outage.lesson09;

import java.io.IOException;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.config.annotation.EnableWebSocket;
import org.springframework.web.socket.config.annotation.WebSocketConfigurer;
import org.springframework.web.socket.config.annotation.WebSocketHandlerRegistry;
import org.springframework.web.socket.handler.TextWebSocketHandler;

/** Each message holds one of Tomcat's threads while it waits for the database. */
@Profile("tomcat")
@Configuration
@EnableWebSocket
public class TomcatChat extends TextWebSocketHandler implements WebSocketConfigurer {
    private final JdbcTemplate jdbc;

    TomcatChat(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    protected void handleTextMessage(WebSocketSession session, TextMessage message) throws IOException {
        jdbc.update(Queries.SAVE, message.getPayload());
        session.sendMessage(message);
    }

    @Override
    public void registerWebSocketHandlers(WebSocketHandlerRegistry registry) {
        registry.addHandler(this, "/chat");
    }
}
