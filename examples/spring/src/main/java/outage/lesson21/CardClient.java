package outage.lesson21;

import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/** Calls the card company without an idempotency key, so every call is a new charge. */
@Component
public class CardClient {
    private final RestClient restClient;

    CardClient(RestClient restClient) {
        this.restClient = restClient;
    }

    public void charge(Order order) {
        restClient.post().uri("/charges").body(order).retrieve().toBodilessEntity();
    }
}
