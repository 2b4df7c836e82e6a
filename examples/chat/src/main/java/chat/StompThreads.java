package chat;

import org.springframework.context.annotation.Configuration;
import org.springframework.messaging.simp.config.ChannelRegistration;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.web.socket.config.annotation.*;

// Spring Boot ignores taskExecutor().corePoolSize() if the app has one
// executor bean, such as a heartbeat scheduler, and uses that bean.
@Configuration
public class StompThreads implements WebSocketMessageBrokerConfigurer {
    // Check: the app prints this line when it starts.
    StompThreads() {
        System.out.println("StompThreads is loaded");
    }

    @Override
    public void configureClientInboundChannel(ChannelRegistration r) {
        r.executor(pool("stomp-in-"));
    }

    @Override
    public void configureClientOutboundChannel(ChannelRegistration r) {
        r.executor(pool("stomp-out-"));
    }

    private static ThreadPoolTaskExecutor pool(String name) {
        var pool = new ThreadPoolTaskExecutor();
        pool.setCorePoolSize(32);
        pool.setThreadNamePrefix(name);
        // Spring starts the pool, and stops it with the broker.
        pool.setPhase(0);
        return pool;
    }
}
