package outage.support;

import java.time.Duration;
import org.apache.coyote.http11.AbstractHttp11Protocol;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.RedisCacheManagerBuilderCustomizer;
import org.springframework.boot.data.redis.autoconfigure.ClientResourcesBuilderCustomizer;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.LettuceClientConfigurationBuilderCustomizer;
import org.springframework.boot.data.redis.autoconfigure.LettuceClientOptionsBuilderCustomizer;
import org.springframework.boot.http.client.autoconfigure.HttpClientsProperties;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration;
import org.springframework.boot.rabbitmq.autoconfigure.RabbitAutoConfiguration;
import org.springframework.boot.session.data.redis.autoconfigure.SessionDataRedisAutoConfiguration;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.tomcat.autoconfigure.TomcatServerProperties;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.retry.RetryPolicy;
import org.springframework.core.retry.RetryTemplate;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/** Gives the shared tests one name for each API that differs between the versions. This is Spring Boot 4. */
public final class Boot {
    public static final Class<?> CACHE = CacheAutoConfiguration.class;
    public static final Class<?> DATA_SOURCE = DataSourceAutoConfiguration.class;
    public static final Class<?> KAFKA = KafkaAutoConfiguration.class;
    public static final Class<?> R2DBC = R2dbcAutoConfiguration.class;
    public static final Class<?> RABBIT = RabbitAutoConfiguration.class;
    public static final Class<?> REDIS = DataRedisAutoConfiguration.class;
    public static final Class<?> SESSION = SessionDataRedisAutoConfiguration.class;

    public interface LettuceConfigurationCustomizer extends LettuceClientConfigurationBuilderCustomizer {
    }

    public interface LettuceOptionsCustomizer extends LettuceClientOptionsBuilderCustomizer {
    }

    public interface LettuceResourcesCustomizer extends ClientResourcesBuilderCustomizer {
    }

    /** Makes the cache wait for Redis to confirm each write. */
    public static class ImmediateCacheWrites {
        @Bean
        RedisCacheManagerBuilderCustomizer immediateWrites(RedisConnectionFactory redis) {
            return builder -> builder.cacheWriter(RedisCacheWriter.create(redis, writer -> writer.immediateWrites()));
        }
    }

    private Boot() {
    }

    public static boolean isVersion4() {
        return true;
    }

    public static AbstractHttp11Protocol<?> tomcat(ApplicationContext app) {
        var server = (TomcatWebServer) ((WebServerApplicationContext) app).getWebServer();
        return (AbstractHttp11Protocol<?>) server.getTomcat().getConnector().getProtocolHandler();
    }

    public static TomcatServerProperties tomcatDefaults() {
        return new TomcatServerProperties();
    }

    public static KafkaProperties kafkaDefaults() {
        return new KafkaProperties();
    }

    public static Duration httpReadTimeout(ApplicationContext app) {
        return app.getBean(HttpClientsProperties.class).getReadTimeout();
    }

    /** Runs an action in a RetryTemplate, which repeats it after each failure. */
    public static void runWithRetries(int maxRetries, Duration delay, Runnable action) {
        new RetryTemplate(RetryPolicy.builder().maxRetries(maxRetries).delay(delay).build()).invoke(action);
    }
}
