package chat;

import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.messaging.simp.broker.*;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.web.socket.config.annotation.*;

// The broker remembers the subscribers of only 1,024 destinations, and
// searches all sessions for any other. Each user's acks are one, too.
@Configuration
public class StompCache implements WebSocketMessageBrokerConfigurer {
    @Override
    public void configureMessageBroker(MessageBrokerRegistry broker) {
        broker.setCacheLimit(200_000);
    }

    // Check: the app prints "Room cache: 200000" when it starts.
    @EventListener
    void printLimit(BrokerAvailabilityEvent event) {
        if (event.getSource() instanceof SimpleBrokerMessageHandler b
                && b.getSubscriptionRegistry()
                    instanceof DefaultSubscriptionRegistry rooms)
            System.out.println("Room cache: " + rooms.getCacheLimit());
    }
}
