package outage.truth;

import static org.awaitility.Awaitility.await;

import io.lettuce.core.event.Event;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import outage.support.Boot;
import outage.support.Program;

/** A StringRedisTemplate as Spring Boot configures it, with a view of Lettuce's events and socket writes. */
final class LettuceApp implements AutoCloseable {
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private final List<Event> events = new CopyOnWriteArrayList<>();
    private final AtomicInteger writes = new AtomicInteger();

    LettuceApp(Map<String, String> server, String... properties) {
        this(server, options -> { }, properties);
    }

    LettuceApp(Map<String, String> server, Boot.LettuceOptionsCustomizer options, String... properties) {
        TestPropertyValues.of(server).and(properties).applyTo(context);
        context.registerBean(Boot.LettuceOptionsCustomizer.class, () -> options);
        context.registerBean(Boot.LettuceResourcesCustomizer.class,
            () -> resources -> resources.nettyCustomizer(new WriteCounter()));
        context.register(Boot.REDIS);
        context.refresh();
        factory().getClientResources().eventBus().get().subscribe(events::add);
    }

    LettuceConnectionFactory factory() {
        return context.getBean(LettuceConnectionFactory.class);
    }

    String get(String key) {
        return context.getBean(StringRedisTemplate.class).opsForValue().get(key);
    }

    Long incr(String key) {
        return context.getBean(StringRedisTemplate.class).opsForValue().increment(key);
    }

    /** Calls INCR on a new thread, like a request. */
    CompletableFuture<Long> incrLater(String key) {
        return CompletableFuture.supplyAsync(() -> incr(key), task -> new Thread(task).start());
    }

    /** Calls INCR on a new thread, and waits until the command is in the socket. */
    CompletableFuture<Long> incrInFlight(String key) {
        int before = writes.get();
        CompletableFuture<Long> reply = incrLater(key);
        await().atMost(Program.TIMEOUT).pollInterval(Duration.ofMillis(5)).until(() -> writes.get() > before);
        return reply;
    }

    /** Repeats a GET of this key until Redis answers it. */
    LettuceApp awaitReply(String key) {
        await().atMost(Program.TIMEOUT).ignoreExceptions().untilAsserted(() -> get(key));
        return this;
    }

    <T extends Event> List<T> events(Class<T> type) {
        return events.stream().filter(type::isInstance).map(type::cast).toList();
    }

    <T extends Event> List<T> awaitEvents(Class<T> type, int count) {
        return await().atMost(Program.TIMEOUT).pollInterval(Duration.ofMillis(5))
            .until(() -> events(type), found -> found.size() >= count);
    }

    @Override
    public void close() {
        context.close();
    }

    private final class WriteCounter implements NettyCustomizer {
        @Override
        public void afterChannelInitialized(Channel channel) {
            channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
                @Override
                public void write(ChannelHandlerContext handler, Object bytes, ChannelPromise promise) {
                    handler.write(bytes, promise.unvoid()).addListener(done -> writes.incrementAndGet());
                }
            });
        }
    }
}
