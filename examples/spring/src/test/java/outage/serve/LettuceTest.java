package outage.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lettuce.core.SocketOptions;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.session.SessionRepository;
import org.springframework.session.data.redis.RedisIndexedSessionRepository;
import outage.support.App;
import outage.support.Boot;
import outage.support.Program;
import outage.support.Server;

/** Spring Data Redis and Spring Session use Lettuce against the simulated Redis, whose host loses power. */
class LettuceTest {
    private Served lab;

    static class Subscriber {
        final List<String> received = new CopyOnWriteArrayList<>();

        @Bean
        RedisMessageListenerContainer container(RedisConnectionFactory connections) {
            var container = new RedisMessageListenerContainer();
            container.setConnectionFactory(connections);
            container.addMessageListener((message, pattern) -> received.add(message.toString()),
                ChannelTopic.of("news"));
            return container;
        }
    }

    static class KeepAlive {
        @Bean
        Boot.LettuceOptionsCustomizer probes() {
            var keepAlive = SocketOptions.KeepAliveOptions.builder().enable().idle(Duration.ofSeconds(1))
                .interval(Duration.ofSeconds(1)).build();
            return options -> options.socketOptions(SocketOptions.builder().keepAlive(keepAlive).build());
        }
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    @Test
    void aCacheTimesOutWithoutPowerAndIsColdAfterwards() {
        lab = new Served("two.lab");
        try (var app = shop("cache").set("spring.cache.redis.time-to-live", "10m").start()) {
            Shop shop = app.getBean(Shop.class);
            assertThat(List.of(read(app, 1), read(app, 1), read(app, 2))).containsExactly(1, 1, 2);
            assertThat(template(app).getExpire("products::1")).isBetween(1L, 600L);
            shop.evictProducts();
            expectCached(app, 1, false);
            assertThat(read(app, 1)).isEqualTo(3);
            lab.inject("power-cut redis-1");
            assertThatThrownBy(() -> shop.product(1)).isInstanceOf(QueryTimeoutException.class);
            powerOn(app);
            assertThat(shop.product(1)).isEqualTo(4);
            // Boot 4 writes through a second connection. A write that finds it dead is lost, so a later miss refills.
            if (Boot.isVersion4()) await().atMost(Program.TIMEOUT).until(() -> shop.product(1) == shop.product(1));
            else assertThat(shop.product(1)).isEqualTo(4);
        }
    }

    @Test
    void aSessionSurvivesOnlyWithTheAppendOnlyFile() throws Exception {
        lab = new Served("two.lab");
        String type = "spring.session." + (Boot.isVersion4() ? "data.redis" : "redis") + ".repository-type";
        try (var plain = shop("cache").web().set(type, "default").start();
             var indexed = shop("durable").web().set(type, "indexed").start()) {
            assertThat(indexed.getBean(SessionRepository.class)).isInstanceOf(RedisIndexedSessionRepository.class);
            HttpClient first = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
            HttpClient second = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
            assertThat(List.of(visit(first, plain), visit(first, plain))).containsExactly("1", "2");
            assertThat(List.of(visit(second, indexed), visit(second, indexed))).containsExactly("1", "2");
            lab.inject("power-cut redis-1");
            powerOn(plain, indexed);
            assertThat(List.of(visit(first, plain), visit(second, indexed))).containsExactly("1", "3");
        }
    }

    @Test
    void onlyASubscriberWithKeepAliveReturnsAfterAPowerCut() {
        lab = new Served("two.lab");
        try (var plain = shop("cache", Subscriber.class).start();
             var probing = shop("cache", Subscriber.class, KeepAlive.class).start()) {
            assertThat(template(plain).convertAndSend("news", "before")).isEqualTo(2);
            awaitMessage(plain, "before");
            awaitMessage(probing, "before");
            lab.inject("power-cut redis-1");
            powerOn(plain);
            // On Boot 4, Lettuce has TCP keepalive by default, and sends its first probe after 13 s.
            long subscribers = Boot.isVersion4() ? 2 : 1;
            await().atMost(Program.TIMEOUT).until(() -> template(plain).convertAndSend("news", "after") == subscribers);
            awaitMessage(probing, "after");
            if (Boot.isVersion4()) awaitMessage(plain, "after");
            else assertThat(plain.getBean(Subscriber.class).received).containsExactly("before");
        }
    }

    @Test
    void aCacheFollowsASentinelFailover() {
        lab = new Served("sentinel.lab").awaitSentinels();
        try (var app = App.of(Shop.class).set("spring.data.redis.sentinel.master", "red")
            .set("spring.data.redis.sentinel.nodes", lab.address("s1") + "," + lab.address("s2"))
            .set("spring.data.redis.lettuce.read-from", "upstream").set("spring.data.redis.timeout", "2s").start()) {
            Shop shop = app.getBean(Shop.class);
            assertThat(read(app, 1)).isEqualTo(1);
            lab.inject("power-cut redis-1");
            await().atMost(Program.TIMEOUT).ignoreExceptions().until(() -> shop.product(2) == shop.product(2));
            assertThat(shop.product(1)).as("the replica has the entry").isEqualTo(1);
        }
    }

    private App shop(String store, Class<?>... beans) {
        Class<?>[] sources = Arrays.copyOf(beans, beans.length + 1);
        sources[beans.length] = Shop.class;
        return App.of(sources).set("spring.data.redis.host", Server.HOST)
            .set("spring.data.redis.port", lab.port(store)).set("spring.data.redis.timeout", "2s");
    }

    private void powerOn(ApplicationContext... apps) {
        lab.inject("power-on redis-1");
        for (ApplicationContext app : apps) {
            await().atMost(Program.TIMEOUT).ignoreExceptions().until(() -> !template(app).hasKey("absent"));
        }
    }

    private static int read(ApplicationContext app, long id) {
        int product = app.getBean(Shop.class).product(id);
        expectCached(app, id, true);
        return product;
    }

    /** Boot 3 changes the cache before the method returns, whereas Boot 4 does so in the background. */
    private static void expectCached(ApplicationContext app, long id, boolean cached) {
        Runnable check = () -> assertThat(template(app).hasKey("products::" + id)).isEqualTo(cached);
        if (Boot.isVersion4()) await().atMost(Program.TIMEOUT).untilAsserted(check::run);
        else check.run();
    }

    private static StringRedisTemplate template(ApplicationContext app) {
        return app.getBean(StringRedisTemplate.class);
    }

    private static void awaitMessage(ApplicationContext app, String message) {
        await().atMost(Program.TIMEOUT).until(() -> app.getBean(Subscriber.class).received.contains(message));
    }

    private static String visit(HttpClient browser, ApplicationContext app) throws Exception {
        URI uri = URI.create("http://" + Server.HOST + ":" + App.port(app) + "/visits");
        return browser.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString()).body();
    }
}
