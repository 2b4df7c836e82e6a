package outage.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.core.RedisCallback;
import org.springframework.data.redis.core.StringRedisTemplate;
import outage.support.App;
import outage.support.Boot;
import outage.support.Lab;
import outage.support.Redis;
import outage.support.Relay;

class PipelineRowTest {
    // routes row: `redisTemplate.executePipelined(...)`
    @Test // lettuce.pipeline
    void eachPipelineConnectsAndRunsAllCommandsDespiteAnError() {
        try (var redis = new Redis(); var relay = new Relay(redis.port());
            var context = App.of(Boot.REDIS).with(redis)
                .set("spring.data.redis.port", relay.port()).start()) {
            var template = context.getBean(StringRedisTemplate.class);
            template.opsForValue().set("n:2", "text");
            for (int pipelines = 1; pipelines <= 2; pipelines++) {
                assertThatThrownBy(() -> template.executePipelined((RedisCallback<?>) connection -> {
                    for (int k = 1; k <= 3; k++) connection.stringCommands().incr(("n:" + k).getBytes());
                    return null;
                })).isInstanceOf(DataAccessException.class);
                assertThat(relay.accepted()).isEqualTo(1 + pipelines);
            }
            assertThat(redis.cli("GET", "n:3")).isEqualTo("2");
        }
        Lab lab = new Steps().with("set shop redis_client=lettuce").with("add table fans on db rows=3")
            .with("tell redis SET n:2 text")
            .send(2, 2, "r", "list = select fans limit 3; for k in list incr redis n:k pipeline=yes").run("5s");
        assertThat(lab.metric("r.refused")).isEqualTo(2);
        assertThat(lab.metric("redis.keys")).isEqualTo(3);
    }
}
