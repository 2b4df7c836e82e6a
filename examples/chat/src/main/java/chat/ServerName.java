package chat;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.messaging.simp.annotation.SubscribeMapping;
import org.springframework.stereotype.Controller;

// The page asks over its WebSocket, because nginx may send an HTTP
// request to the other server.
@Controller
public class ServerName {
    private final String name;

    ServerName(@Value("${spring.application.name:chat}") String name) {
        this.name = name;
    }

    @SubscribeMapping("/server")
    String name() {
        return name;
    }
}
