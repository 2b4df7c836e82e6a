package outage.lesson28;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import org.springframework.boot.autoconfigure.data.redis.LettuceClientOptionsBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.serializer.Jackson2JsonRedisSerializer;
import org.springframework.data.redis.serializer.RedisSerializer;

@Configuration
class RedisConfig {
    /** By default, PUBLISH would block its request thread for up to a minute while Redis is down. */
    @Bean
    LettuceClientOptionsBuilderCustomizer failFast() {
        return options -> options.disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS);
    }

    @Bean
    RedisSerializer<Message> messageSerializer(ObjectMapper json) {
        return new Jackson2JsonRedisSerializer<>(json, Message.class);
    }
}
