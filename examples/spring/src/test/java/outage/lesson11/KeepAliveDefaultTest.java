package outage.lesson11;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import outage.support.Boot;

/** A subscriber sends nothing, so only TCP keepalive can reveal that its Redis has lost power. */
class KeepAliveDefaultTest {
    @Test
    void onlyTheNewestLettuceEnablesTcpKeepalive() {
        // Lettuce connects at the first command, so this test needs no server.
        new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(Boot.REDIS)).run(app -> {
            var socket = app.getBean(LettuceConnectionFactory.class).getRequiredNativeClient().getOptions()
                .getSocketOptions();
            assertThat(socket.isKeepAlive()).isEqualTo(Boot.isVersion4());
            if (Boot.isVersion4()) assertThat(socket.getKeepAlive().getIdle()).hasSeconds(13);
        });
    }
}
