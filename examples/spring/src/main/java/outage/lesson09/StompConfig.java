package outage.lesson09;

import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.messaging.simp.config.ChannelRegistration;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/** No property sizes the inbound pool or the simple broker's cache, so both need code. */
@Profile("stomp-threads")
@Configuration
public class StompConfig implements WebSocketMessageBrokerConfigurer {
    // snippet: 09.5
    @Override
    public void configureClientInboundChannel(ChannelRegistration channel) {
        channel.taskExecutor().corePoolSize(32);
    }

    @Override
    public void configureMessageBroker(MessageBrokerRegistry broker) {
        broker.setCacheLimit(200_000);
    }
    // end snippet
}
