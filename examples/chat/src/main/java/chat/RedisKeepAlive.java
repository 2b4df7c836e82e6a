package chat;

import io.lettuce.core.SocketOptions;
import java.time.Duration;
import org.springframework.boot.data.redis.autoconfigure.*;
import org.springframework.context.annotation.*;

// A subscriber only reads, so no timeout reveals a dead Redis host.
// TCP keepalive closes its connection after 5 + 3 * 2 = 11 s.
// The default keepalive takes 52 s, and Boot 3.5 has none.
@Configuration
public class RedisKeepAlive {
    @Bean
    LettuceClientOptionsBuilderCustomizer probeIdleConnections() {
        var probes = SocketOptions.KeepAliveOptions.builder().enable()
            .idle(Duration.ofSeconds(5))
            .interval(Duration.ofSeconds(2)).count(3).build();
        // These options replace spring.data.redis.connect-timeout.
        var socket = SocketOptions.builder().keepAlive(probes)
            .connectTimeout(Duration.ofSeconds(1)).build();
        return options -> options.socketOptions(socket);
    }
}
