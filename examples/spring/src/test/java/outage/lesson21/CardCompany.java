package outage.lesson21;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Profile;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

/** Another company's API. It charges at once, may respond slowly, and supports idempotency keys. */
@RestController
@Profile("card-company")
@EnableAutoConfiguration
class CardCompany {
    final Map<String, Charge> charges = new ConcurrentHashMap<>();
    volatile Runnable beforeResponse = () -> { };

    @PostMapping("/charges")
    Charge charge(@RequestHeader("Idempotency-Key") Optional<String> key, @RequestBody Order order) {
        String id = UUID.randomUUID().toString();
        Charge charge = charges.computeIfAbsent(key.orElse(id), unseen -> new Charge(id, order.amount()));
        beforeResponse.run();
        return charge;
    }
}
