package outage.lesson21;

import java.util.Optional;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.stereotype.Service;
import org.springframework.web.client.RestClient;

/**
 * Charges once, because the card company recognizes each retry by its key.
 * The first lookup lets a retry succeed even if every card call takes longer than the client's timeout.
 */
@Service
public class FixedPaymentService {
    private final PaymentRepository payments;
    private final RestClient restClient;

    FixedPaymentService(PaymentRepository payments, RestClient restClient) {
        this.payments = payments;
        this.restClient = restClient;
    }

    // real: Idempotency-Key: <request ID>
    // snippet: 21.2
    // No @Transactional or open-in-view. request_id is unique.
    public Payment pay(String requestId, Order order) {
        Optional<Payment> paid = payments.findByRequestId(requestId);
        if (paid.isPresent()) return paid.get();
        Charge charge = restClient.post().uri("/charges")
            .header("Idempotency-Key", requestId)
            .body(order).retrieve().body(Charge.class);
        try {
            return payments.save(new Payment(requestId, charge));
        } catch (DataIntegrityViolationException e) {
            return payments.findByRequestId(requestId)
                .orElseThrow(() -> e);
        }
    }
    // end snippet
}
