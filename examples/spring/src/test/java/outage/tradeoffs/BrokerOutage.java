package outage.tradeoffs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.springframework.amqp.rabbit.annotation.Exchange;
import org.springframework.amqp.rabbit.annotation.Queue;
import org.springframework.amqp.rabbit.annotation.QueueBinding;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import outage.support.App;
import outage.support.Boot;
import outage.support.Kafka;
import outage.support.RabbitMq;
import outage.support.Redis;
import outage.support.Server;

/**
 * Two chat servers exchange messages through a broker with Spring's default clients, while that broker crashes.
 * It prints the median delay and the number of deliveries that never arrived, for tests/real_servers/tables/brokers.py.
 */
public final class BrokerOutage {
    private static final int SERVERS = 2;
    private static final int WARM_UP_MESSAGES = 500;

    private record Broker(Server server, Runnable kill, Runnable start, Class<?> chat, Class<?> client) {
    }

    /** Records the delay of each message, which is the time at which it was sent. */
    abstract static class Chat {
        private final Map<Long, Long> delays = new ConcurrentHashMap<>();

        abstract void publish(ApplicationContext app, String message);

        void receive(String message) {
            long sent = Long.parseLong(message);
            delays.putIfAbsent(sent, System.nanoTime() - sent);
        }
    }

    static class RedisChat extends Chat {
        @Override
        void publish(ApplicationContext app, String message) {
            app.getBean(StringRedisTemplate.class).convertAndSend("chat", message);
        }

        @Bean
        RedisMessageListenerContainer listeners(RedisConnectionFactory connections) {
            var container = new RedisMessageListenerContainer();
            container.setConnectionFactory(connections);
            container.addMessageListener((message, channel) -> receive(message.toString()), new ChannelTopic("chat"));
            return container;
        }
    }

    static class RabbitChat extends Chat {
        @Override
        void publish(ApplicationContext app, String message) {
            app.getBean(RabbitTemplate.class).convertAndSend("chat", "", message);
        }

        @RabbitListener(bindings = @QueueBinding(value = @Queue, exchange = @Exchange(name = "chat", type = "fanout")))
        void onMessage(String message) {
            receive(message);
        }
    }

    static class KafkaChat extends Chat {
        @Override
        @SuppressWarnings("unchecked")
        void publish(ApplicationContext app, String message) {
            app.getBean(KafkaTemplate.class).send("chat", "room", message);
        }

        @KafkaListener(topics = "chat", groupId = "chat-${random.uuid}")
        void onMessage(String message) {
            receive(message);
        }
    }

    private BrokerOutage() {
    }

    /** Takes the broker, the messages a second, and the seconds before, during and after its outage. */
    public static void main(String[] arguments) throws InterruptedException {
        Broker broker = startBroker(arguments[0]);
        long periodNanos = (long) (1e9 / Double.parseDouble(arguments[1]));
        long[] millis = new long[3];
        for (int i = 0; i < millis.length; i++) millis[i] = (long) (1000 * Double.parseDouble(arguments[2 + i]));
        long startMillis = measureRestart(broker);
        List<Chat> chats = new ArrayList<>();
        List<Consumer<Long>> publishers = new ArrayList<>();
        for (int i = 0; i < SERVERS; i++) {
            ApplicationContext app = App.of(broker.chat(), broker.client()).with(broker.server()).start();
            Chat chat = app.getBean(Chat.class);
            chats.add(chat);
            publishers.add(sent -> chat.publish(app, sent.toString()));
        }
        warmUp(chats, publishers);

        // Each message has its own thread, because a publish can block while the broker is down.
        var handlers = Executors.newCachedThreadPool();
        var clock = Executors.newSingleThreadScheduledExecutor();
        List<Long> sent = new ArrayList<>();
        clock.scheduleAtFixedRate(() -> {
            long now = System.nanoTime();
            Consumer<Long> publisher = publishers.get(sent.size() % SERVERS);
            sent.add(now);
            handlers.submit(() -> publisher.accept(now));
        }, 0, periodNanos, TimeUnit.NANOSECONDS);
        Thread.sleep(millis[0]);
        long crash = System.nanoTime();
        broker.kill().run();
        Thread.sleep(Math.max(0, millis[1] - startMillis));
        broker.start().run();
        long downMillis = (System.nanoTime() - crash) / 1_000_000;
        Thread.sleep(millis[2]);
        clock.shutdown();
        clock.awaitTermination(1, TimeUnit.MINUTES);
        Thread.sleep(1000);

        long missed = chats.stream().mapToLong(chat -> sent.stream().filter(id -> !chat.delays.containsKey(id)).count())
            .sum();
        long[] delays = sent.stream().filter(id -> id < crash)
            .mapToLong(id -> chats.get(0).delays.getOrDefault(id, Long.MAX_VALUE)).sorted().toArray();
        System.out.printf("result: %d ns, %d missed, down for %d ms%n", delays[delays.length / 2], missed, downMillis);
        System.exit(0);
    }

    private static Broker startBroker(String kind) {
        switch (kind) {
            case "store" -> {
                Redis redis = new Redis("save \"\"");
                return new Broker(redis, redis::kill, redis::start, RedisChat.class, Boot.REDIS);
            }
            case "rabbitmq" -> {
                RabbitMq rabbit = RabbitMq.shared();
                return new Broker(rabbit, rabbit::kill, rabbit::start, RabbitChat.class, Boot.RABBIT);
            }
            default -> {
                Kafka kafka = Kafka.shared();
                return new Broker(kafka, kafka::kill, kafka::start, KafkaChat.class, Boot.KAFKA);
            }
        }
    }

    /** The outage includes the broker's start, so the start has to begin that much earlier. */
    private static long measureRestart(Broker broker) {
        broker.kill().run();
        long began = System.nanoTime();
        broker.start().run();
        return (System.nanoTime() - began) / 1_000_000;
    }

    /** Sends messages until every server has subscribed, and until the JIT compiler has seen the path. */
    private static void warmUp(List<Chat> chats, List<Consumer<Long>> publishers) throws InterruptedException {
        while (chats.stream().anyMatch(chat -> chat.delays.size() < WARM_UP_MESSAGES)) {
            publishers.forEach(publisher -> publisher.accept(System.nanoTime()));
            Thread.sleep(5);
        }
    }
}
