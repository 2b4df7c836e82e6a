package app;

import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.messaging.handler.annotation.DestinationVariable;
import org.springframework.messaging.handler.annotation.MessageMapping;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The handlers of a chat, and pages that show which threads do its work. A sleep stands for the database write. */
@RestController
public class ChatRooms {
    /** Sends a text to a room. A check can replace it with the pasted RoomBus. */
    volatile BiConsumer<String, String> publisher;

    private final ApplicationContext context;
    private volatile long writeMillis;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final CompletableFuture<String> scheduledThread = new CompletableFuture<>();

    ChatRooms(ApplicationContext context, SimpMessagingTemplate template, @Value("${write-millis}") long writeMillis) {
        this.context = context;
        this.writeMillis = writeMillis;
        publisher = (room, text) -> template.convertAndSend("/topic/rooms/" + room, new Line(text));
    }

    @MessageMapping("/save/{room}")
    void save(@DestinationVariable String room, Line line) throws InterruptedException {
        Thread.sleep(writeMillis);
        publisher.accept(room, line.text());
    }

    @GetMapping("/write-millis")
    void setWriteMillis(long millis) {
        writeMillis = millis;
    }

    /** Keeps its thread until the shutdown has begun, which must then wait for it. */
    @MessageMapping("/hold/{room}")
    void hold() throws InterruptedException {
        System.out.println("held by " + threadName());
        closing.await();
        Thread.sleep(500);
        System.out.println("finished by " + threadName());
    }

    @EventListener(ContextClosedEvent.class)
    void release() {
        closing.countDown();
    }

    @Scheduled(fixedDelay = 60_000)
    void scheduledJob() {
        scheduledThread.complete(threadName());
    }

    @GetMapping("/other-work")
    Map<String, Object> otherWork() {
        return new TreeMap<>(Map.of("async", context.getBean(Mailer.class).send().join(),
            "scheduled", scheduledThread.join(),
            "beans", new TreeSet<>(context.getBeansOfType(Executor.class).keySet())));
    }

    @GetMapping("/thread")
    String thread(String channel) {
        Executor executor = context.getBean("client" + channel + "ChannelExecutor", Executor.class);
        return CompletableFuture.supplyAsync(ChatRooms::threadName, executor).join();
    }

    @GetMapping("/members")
    int members(String room) {
        var message = MessageBuilder.withPayload("").setHeader("simpDestination", "/topic/rooms/" + room)
            .setHeader("simpMessageType", SimpMessageType.MESSAGE).build();
        var broker = context.getBean(SimpleBrokerMessageHandler.class);
        return broker.getSubscriptionRegistry().findSubscriptions(message).size();
    }

    @GetMapping("/cpu-millis")
    long cpuMillis() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
    }

    private static String threadName() {
        return Thread.currentThread().getName();
    }

    public record Line(String text) {
    }

    @Component
    public static class Mailer {
        @Async
        public CompletableFuture<String> send() {
            return CompletableFuture.completedFuture(threadName());
        }
    }
}
