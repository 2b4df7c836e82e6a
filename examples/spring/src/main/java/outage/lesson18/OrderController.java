package outage.lesson18;

import org.springframework.context.annotation.Profile;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** The shop. With 20 threads and 200 ms per order, it can serve 100 orders per second. */
@RestController
@Profile("!bulkhead")
public class OrderController {
    @PostMapping("/orders")
    void order() throws InterruptedException {
        // The sleep stands for the order's work, which continues even if the caller has timed out.
        Thread.sleep(200);
    }
}
