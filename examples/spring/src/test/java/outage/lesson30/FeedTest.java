package outage.lesson30;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.data.redis.core.StringRedisTemplate;
import outage.support.App;
import outage.support.Boot;
import outage.support.Comparison;
import outage.support.Lab;
import outage.support.Program;
import outage.support.RabbitMq;
import outage.support.Redis;

class FeedTest {
    @Test
    void feedsOfIdsShowEditsDeletionsAndCelebrities() {
        try (var redis = new Redis(); var context = App.of(Lesson30Application.class).with(redis).start()) {
            Feeds feeds = context.getBean(Feeds.class);
            assertThat(feeds.read(7, List.of())).isEmpty();
            redis.cli("MSET", "post:1", "first", "post:2", "famous", "post:3", "third");
            feeds.publish(10, false, 1, List.of(7L, 8L));
            feeds.publish(20, true, 2, List.of(7L, 8L));
            assertThat(redis.cli("ZCARD", "feed:7")).isEqualTo("1");
            redis.cli("DEL", "post:3"); // The deletion overtakes the push.
            feeds.publish(10, false, 3, List.of(7L, 8L));
            redis.cli("SET", "post:1", "edited");
            assertThat(feeds.read(7, List.of(20L))).containsExactly("famous", "edited");
            assertThat(feeds.pull(List.of(10L, 20L))).containsExactly(3L, 1L, 2L);
            for (long id = 4; id < 510; id++) {
                context.getBean(StringRedisTemplate.class).opsForZSet().add("feed:7", "" + id, id);
            }
            feeds.push(510, List.of(7L));
            assertThat(redis.cli("ZCARD", "feed:7")).isEqualTo("500");
        }
    }

    @Test // brokers.rabbit.busy-consumer.1
    void postsWaitInTheBufferOfABusyConsumer() {
        String concurrency = "spring.rabbitmq.listener.simple.concurrency";
        // real: prefetch: 250
        int byDefault = waiting(rabbit().set(concurrency, 4), 40, 10);
        // The buffer holds 250 messages by default, and one of them is the celebrity's.
        waiting(rabbit().set(concurrency, 4), 1500, 249);
        // real: concurrency: 5
        waiting(rabbit().set("spring.rabbitmq.listener.simple.concurrency", 5), 1500, 249);
        int fixed = waiting(rabbit().set(concurrency, 4).load("lesson30/application.properties"), 40, 0);
        Lab lab = Lab.world("../../../../../tests/truth/brokers/rabbit.busy-consumer.1.lab");
        Comparison.record(30, "posts of 40 behind a celebrity's, prefetch 250", byDefault,
            40 - lab.metric("spring", "job.ok"));
        Comparison.record(30, "posts of 40 behind a celebrity's, prefetch 1", fixed, 40 - lab.metric("one", "job.ok"));
    }

    private static App rabbit() {
        return App.of(Boot.RABBIT);
    }

    /** Blocks one consumer, sends the posts, and returns how many of them stay unprocessed. */
    private int waiting(App app, int posts, int expected) {
        try (var context = app.with(RabbitMq.shared()).start()) {
            String queue = "posts-" + UUID.randomUUID();
            var admin = context.getBean(RabbitAdmin.class);
            admin.declareQueue(new Queue(queue));
            var celebrity = new Semaphore(0);
            var done = new AtomicInteger();
            var container = context.getBean(SimpleRabbitListenerContainerFactory.class).createListenerContainer();
            container.setQueueNames(queue);
            container.setMessageListener(message -> {
                if (message.getBody().length == 0) celebrity.acquireUninterruptibly();
                else done.incrementAndGet();
            });
            container.start();
            try {
                var template = context.getBean(RabbitTemplate.class);
                template.convertAndSend(queue, "");
                await().atMost(Program.TIMEOUT).until(celebrity::hasQueuedThreads);
                for (int i = 0; i < posts; i++) template.convertAndSend(queue, "post");
                await().atMost(Program.TIMEOUT).during(Duration.ofMillis(300))
                    .until(() -> done.get() == posts - expected);
                assertThat(admin.getQueueInfo(queue).getMessageCount()).isZero();
                return posts - done.get();
            } finally {
                celebrity.release();
                container.stop();
            }
        }
    }
}
