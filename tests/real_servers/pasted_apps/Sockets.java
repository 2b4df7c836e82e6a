package app;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.socket.config.annotation.EnableWebSocket;
import org.springframework.web.socket.config.annotation.WebSocketConfigurer;
import org.springframework.web.socket.config.annotation.WebSocketHandlerRegistry;
import org.springframework.web.socket.handler.TextWebSocketHandler;

/** Has a WebSocket with Spring's default check of the origin, and another that lists its origin. */
@EnableWebSocket
@RestController
public class Sockets implements WebSocketConfigurer {
    @Override
    public void registerWebSocketHandlers(WebSocketHandlerRegistry registry) {
        registry.addHandler(new TextWebSocketHandler(), "/chat");
        registry.addHandler(new TextWebSocketHandler(), "/listed").setAllowedOrigins("https://shop");
    }

    @GetMapping("/port")
    void port(HttpServletRequest request, HttpServletResponse response) {
        response.setIntHeader("Port", request.getRemotePort());
    }
}
