package chat;

import org.springframework.context.annotation.Configuration;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.web.socket.config.annotation.*;

// Any pool of several threads can swap two messages of one user.
@Configuration
public class StompOrder implements WebSocketMessageBrokerConfigurer {
    // Check: the app prints this line when it starts.
    StompOrder() {
        System.out.println("StompOrder is loaded");
    }

    @Override
    public void registerStompEndpoints(StompEndpointRegistry registry) {
        // An interceptor that throws, as for a bad token, still blocks
        // the message, but the client no longer gets an ERROR frame.
        registry.setPreserveReceiveOrder(true);
    }

    @Override
    public void configureMessageBroker(MessageBrokerRegistry broker) {
        broker.setPreservePublishOrder(true);
    }
}
