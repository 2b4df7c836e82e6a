package outage.lesson18;

import io.github.resilience4j.circuitbreaker.annotation.CircuitBreaker;
import io.github.resilience4j.ratelimiter.annotation.RateLimiter;
import io.github.resilience4j.retry.annotation.Retry;
import java.net.URI;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/** The app that calls the shop. */
@Component
public class ShopClient {
    private final RestClient restClient;

    ShopClient(RestClient.Builder builder) {
        this.restClient = builder.build();
    }

    /** Broken: once orders time out, each of them is sent three times, which keeps the shop overloaded. */
    @Retry(name = "shop")
    public void order(URI shop) {
        restClient.post().uri(shop.resolve("/orders")).retrieve().toBodilessEntity();
    }

    /** Fixed: the retry wraps the breaker, which wraps the limiter, whatever the order of the annotations. */
    @Retry(name = "shop")
    @CircuitBreaker(name = "shop")
    @RateLimiter(name = "shop")
    public void orderWithLimits(URI shop) {
        restClient.post().uri(shop.resolve("/orders")).retrieve().toBodilessEntity();
    }
}
