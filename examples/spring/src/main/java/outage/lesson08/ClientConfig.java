package outage.lesson08;

import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;

@Configuration
public class ClientConfig {
    /** Gives up an idle connection long before Tomcat does (60 s), so no request can cross the server's FIN. */
    @Bean
    WebClient apiClient(WebClient.Builder builder) {
        // A pool that you build yourself has only 16 connections on up to 8 cores, whereas the default pool has 500.
        // snippet: 08.3
        var pool = ConnectionProvider.builder("api").maxConnections(500)
            .maxIdleTime(Duration.ofSeconds(15)).build();
        var http = HttpClient.create(pool);
        var connector = new ReactorClientHttpConnector(http);
        return builder.clientConnector(connector).build();
        // end snippet
    }
}
