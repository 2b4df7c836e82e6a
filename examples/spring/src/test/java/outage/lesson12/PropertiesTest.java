package outage.lesson12;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.ReadFrom;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.redis.connection.RedisNode;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import outage.support.App;

/** Lettuce connects only on first use, so these tests need no server. Lesson 5 runs both versions in a failover. */
class PropertiesTest {
    @Test
    void aHostMakesAClientThatKnowsNoSentinel() {
        try (var app = start("lesson12/broken.properties")) {
            var redis = app.getBean(LettuceConnectionFactory.class);
            assertThat(redis.getHostName()).isEqualTo("cache");
            assertThat(redis.isRedisSentinelAware()).isFalse();
        }
    }

    @Test
    void theFixedPropertiesMakeAClientThatFollowsAFailover() {
        try (var app = start("lesson12/application.yml")) {
            var redis = app.getBean(LettuceConnectionFactory.class);
            assertThat(redis.getSentinelConfiguration().getMaster().getName()).isEqualTo("mymaster");
            assertThat(redis.getSentinelConfiguration().getSentinels()).map(RedisNode::asString)
                .containsExactly("s1:26379", "s2:26379", "s3:26379");
            assertThat(redis.getClientConfiguration().getCommandTimeout()).hasSeconds(1);
            assertThat(redis.getClientConfiguration().getReadFrom()).contains(ReadFrom.UPSTREAM);
        }
    }

    private static ConfigurableApplicationContext start(String file) {
        // App configures a Redis client only if the test sets one of its properties.
        return App.of(Lesson12Application.class).load(file).set("spring.data.redis.client-name", "chat").start();
    }
}
