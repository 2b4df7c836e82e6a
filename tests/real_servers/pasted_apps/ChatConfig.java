package app;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.config.ChannelRegistration;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.messaging.support.ChannelInterceptor;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/** An ordinary STOMP configuration with an interceptor. The property "bean" adds a scheduler or an executor. */
@Configuration
@EnableAsync
@EnableScheduling
@EnableWebSocketMessageBroker
public class ChatConfig implements WebSocketMessageBrokerConfigurer {
    private final boolean hasHeartbeats;

    ChatConfig(Environment environment) {
        hasHeartbeats = "scheduler".equals(environment.getProperty("bean"));
    }

    @Bean
    @ConditionalOnProperty(name = "bean", havingValue = "scheduler")
    ThreadPoolTaskScheduler heartbeatScheduler() {
        return new ThreadPoolTaskScheduler();
    }

    @Bean
    @ConditionalOnProperty(name = "bean", havingValue = "executor")
    ThreadPoolTaskExecutor taskExecutor() {
        var pool = new ThreadPoolTaskExecutor();
        pool.setCorePoolSize(2);
        return pool;
    }

    @Override
    public void registerStompEndpoints(StompEndpointRegistry registry) {
        registry.addEndpoint("/chat").setAllowedOriginPatterns("*");
    }

    @Override
    public void configureMessageBroker(MessageBrokerRegistry registry) {
        var broker = registry.setApplicationDestinationPrefixes("/app").enableSimpleBroker("/topic");
        if (hasHeartbeats) broker.setTaskScheduler(heartbeatScheduler()).setHeartbeatValue(new long[] {1000, 0});
    }

    @Override
    public void configureClientInboundChannel(ChannelRegistration registration) {
        registration.interceptors(new ChannelInterceptor() {
            @Override
            public Message<?> preSend(Message<?> message, MessageChannel channel) {
                if (SimpMessageHeaderAccessor.getFirstNativeHeader("expired", message.getHeaders()) != null)
                    throw new IllegalArgumentException("The token has expired.");
                return message;
            }
        });
    }
}
