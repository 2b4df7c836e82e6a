package outage.lesson21;

import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class PaymentController {
    private final FixedPaymentService payments;

    PaymentController(FixedPaymentService payments) {
        this.payments = payments;
    }

    /** The client creates the request ID, and sends the same one in every attempt. */
    @PostMapping("/payments/{requestId}")
    String pay(@PathVariable String requestId, @RequestBody Order order) {
        return payments.pay(requestId, order).getChargeId();
    }
}
