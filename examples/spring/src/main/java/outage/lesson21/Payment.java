package outage.lesson21;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

@Entity
public class Payment {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private Long id;
    // real: UNIQUE (request_id)
    @Column(name = "request_id", unique = true)
    private String requestId;
    private long amount;
    private String chargeId;

    protected Payment() {
    }

    public Payment(String requestId, Order order) {
        this.requestId = requestId;
        this.amount = order.amount();
    }

    public Payment(String requestId, Charge charge) {
        this.requestId = requestId;
        this.amount = charge.amount();
        this.chargeId = charge.id();
    }

    public String getChargeId() {
        return chargeId;
    }
}
