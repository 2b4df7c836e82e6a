package chat;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Configuration;
import org.springframework.messaging.MessageHandler;
import org.springframework.messaging.simp.broker.*;
import org.springframework.scheduling.TaskScheduler;

// With a scheduler, the broker offers a heartbeat every 10 s. Without
// one, it replies heart-beat:0,0, which also disables the client's.
// A heartbeat waits in the inbound queue, so a dependency that blocks
// every handler for 30 s disconnects everybody. Set short timeouts.
@Configuration
public class StompHeartbeats {
    StompHeartbeats(
        @Qualifier("simpleBrokerMessageHandler") MessageHandler broker,
        @Qualifier("messageBrokerTaskScheduler") TaskScheduler timer) {
        ((SimpleBrokerMessageHandler) broker).setTaskScheduler(timer);
    }
}
