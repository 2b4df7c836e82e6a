package outage.support;

import java.time.Duration;
import org.apache.coyote.http11.AbstractHttp11Protocol;
import org.springframework.boot.autoconfigure.amqp.RabbitAutoConfiguration;
import org.springframework.boot.autoconfigure.cache.CacheAutoConfiguration;
import org.springframework.boot.autoconfigure.data.redis.ClientResourcesBuilderCustomizer;
import org.springframework.boot.autoconfigure.data.redis.LettuceClientConfigurationBuilderCustomizer;
import org.springframework.boot.autoconfigure.data.redis.LettuceClientOptionsBuilderCustomizer;
import org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration;
import org.springframework.boot.autoconfigure.http.client.HttpClientProperties;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.kafka.KafkaAutoConfiguration;
import org.springframework.boot.autoconfigure.kafka.KafkaProperties;
import org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration;
import org.springframework.boot.autoconfigure.session.SessionAutoConfiguration;
import org.springframework.boot.autoconfigure.web.ServerProperties;
import org.springframework.boot.web.context.WebServerApplicationContext;
import org.springframework.boot.web.embedded.tomcat.TomcatWebServer;
import org.springframework.context.ApplicationContext;
import org.springframework.retry.support.RetryTemplate;

/** Gives the shared tests one name for each API that differs between the versions. This is Spring Boot 3.5. */
public final class Boot {
    public static final Class<?> CACHE = CacheAutoConfiguration.class;
    public static final Class<?> DATA_SOURCE = DataSourceAutoConfiguration.class;
    public static final Class<?> KAFKA = KafkaAutoConfiguration.class;
    public static final Class<?> R2DBC = R2dbcAutoConfiguration.class;
    public static final Class<?> RABBIT = RabbitAutoConfiguration.class;
    public static final Class<?> REDIS = RedisAutoConfiguration.class;
    public static final Class<?> SESSION = SessionAutoConfiguration.class;

    public interface LettuceConfigurationCustomizer extends LettuceClientConfigurationBuilderCustomizer {
    }

    public interface LettuceOptionsCustomizer extends LettuceClientOptionsBuilderCustomizer {
    }

    public interface LettuceResourcesCustomizer extends ClientResourcesBuilderCustomizer {
    }

    /** Makes the cache wait for Redis to confirm each write, which it does by default on this version. */
    public static class ImmediateCacheWrites {
    }

    private Boot() {
    }

    public static boolean isVersion4() {
        return false;
    }

    public static AbstractHttp11Protocol<?> tomcat(ApplicationContext app) {
        var server = (TomcatWebServer) ((WebServerApplicationContext) app).getWebServer();
        return (AbstractHttp11Protocol<?>) server.getTomcat().getConnector().getProtocolHandler();
    }

    public static ServerProperties.Tomcat tomcatDefaults() {
        return new ServerProperties().getTomcat();
    }

    public static KafkaProperties kafkaDefaults() {
        return new KafkaProperties();
    }

    public static Duration httpReadTimeout(ApplicationContext app) {
        return app.getBean(HttpClientProperties.class).getReadTimeout();
    }

    /** Runs an action in a RetryTemplate, which repeats it after each failure. */
    public static void runWithRetries(int maxRetries, Duration delay, Runnable action) {
        RetryTemplate.builder().maxAttempts(1 + maxRetries).fixedBackoff(delay).build().execute(context -> {
            action.run();
            return null;
        });
    }
}
