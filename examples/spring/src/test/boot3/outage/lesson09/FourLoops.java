package outage.lesson09;

import org.springframework.boot.web.embedded.netty.NettyReactiveWebServerFactory;
import org.springframework.boot.web.embedded.netty.NettyServerCustomizer;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import reactor.netty.resources.LoopResources;

/** Gives Netty the event loops that it has on up to four cores. */
class FourLoops {
    @Bean
    WebServerFactoryCustomizer<NettyReactiveWebServerFactory> runOnFourLoops() {
        NettyServerCustomizer loops = server -> server.runOn(LoopResources.create("chat", 1, 4, true));
        return factory -> factory.addServerCustomizers(loops);
    }
}
