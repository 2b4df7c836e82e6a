package outage.truth;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.test.util.ReflectionTestUtils;
import outage.support.App;
import outage.support.MySql;
import outage.support.Program;
import outage.support.Server;

/** The lessons' settings reach Spring Boot's beans from either kind of file, but not the beans that replace them. */
class OwnBeansTest {
    /** The test only reads the settings of the Redis and RabbitMQ clients, so they need no server. */
    private static final int UNUSED_PORT = Program.freePort();

    @EnableCaching
    @EnableAutoConfiguration
    static class BootBeans {
    }

    static class OwnBeans extends BootBeans {
        @Bean
        LettuceConnectionFactory redis() {
            return new LettuceConnectionFactory(Server.HOST, UNUSED_PORT);
        }

        @Bean
        RedisCacheManager caches(LettuceConnectionFactory redis) {
            return RedisCacheManager.create(redis);
        }

        @Bean
        HikariDataSource pool(Environment environment) {
            var pool = new HikariDataSource();
            pool.setJdbcUrl(environment.getProperty("spring.datasource.url"));
            pool.setUsername(environment.getProperty("spring.datasource.username"));
            return pool;
        }

        @Bean
        CachingConnectionFactory rabbit() {
            return new CachingConnectionFactory(Server.HOST, UNUSED_PORT);
        }

        @Bean
        SimpleRabbitListenerContainerFactory rabbitListenerContainerFactory() {
            return new SimpleRabbitListenerContainerFactory();
        }
    }

    @ParameterizedTest
    @CsvSource({"application.yml, true", "application.properties, true", "application.yml, false"})
    void onlyBootsBeansTakeTheSettings(String name, boolean takesEffect, @TempDir Path folder) throws IOException {
        var text = new StringBuilder();
        for (String file : List.of("05/application", "13/application", "13/prefetch", "16/fixed")) {
            text.append(Files.readString(Path.of("src/main/resources/lesson" + file + ".yml")));
        }
        try (var app = App.of(takesEffect ? BootBeans.class : OwnBeans.class).with(new MySql())
                .set("spring.config.import", Files.writeString(folder.resolve(name), text).toUri())
                .set("spring.main.sources", "outage.lesson22.TransactionAwareConfig").set("spring.cache.type", "redis")
                .set("spring.data.redis.sentinel.nodes", Server.HOST + ":" + UNUSED_PORT)
                .set("spring.rabbitmq.port", UNUSED_PORT).start()) {
            var redis = app.getBean(LettuceConnectionFactory.class);
            var listeners = app.getBean(SimpleRabbitListenerContainerFactory.class);
            assertThat(List.of(redis.isRedisSentinelAware(), redis.getTimeout() == 1000,
                redis.getClientConfiguration().getReadFrom().isPresent(),
                app.getBean(RedisCacheManager.class).isTransactionAware(),
                app.getBean(HikariDataSource.class).getConnectionTimeout() == 3000,
                app.getBean(CachingConnectionFactory.class).isPublisherConfirms(),
                ReflectionTestUtils.getField(listeners, "prefetchCount") != null)).containsOnly(takesEffect);
        }
    }
}
