package chat;

import io.micrometer.core.instrument.*;
import java.time.Duration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.*;
import org.springframework.messaging.*;
import org.springframework.messaging.simp.*;
import org.springframework.messaging.simp.annotation.support.*;
import org.springframework.messaging.support.*;
import org.springframework.web.socket.messaging.*;

// Times each message from its arrival until its handler ends or fails.
@Configuration
public class StompLatency implements ExecutorChannelInterceptor {
    private final Timer timer;

    StompLatency(MeterRegistry meters) {
        timer = Timer.builder("chat.message").serviceLevelObjectives(
            Duration.ofMillis(10), Duration.ofMillis(100),
            Duration.ofSeconds(1), Duration.ofSeconds(10))
            .register(meters);
    }

    // The decoder notes the arrival, because StompOrder queues messages
    // before any interceptor sees them.
    @EventListener
    void install(ContextRefreshedEvent event) {
        var beans = event.getApplicationContext();
        if (!beans.containsLocalBean("clientInboundChannel")) return;
        var stomp = (StompSubProtocolHandler) beans
            .getBean(SubProtocolWebSocketHandler.class)
            .getProtocolHandlers().get(0);
        stomp.setHeaderInitializer(
            headers -> headers.setHeader("arrival", System.nanoTime()));
        beans.getBean("clientInboundChannel",
            InterceptableChannel.class).addInterceptor(this);
    }

    @Override
    public void afterMessageHandled(Message<?> message,
            MessageChannel from, MessageHandler handler, Exception e) {
        var headers = message.getHeaders();
        var type = SimpMessageHeaderAccessor.getMessageType(headers);
        if (type == SimpMessageType.MESSAGE
                && handler instanceof SimpAnnotationMethodMessageHandler
                && headers.get("arrival") instanceof Long arrival)
            timer.record(Duration.ofNanos(System.nanoTime() - arrival));
    }
}
