package outage.lesson19;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

/** One coupon that a user has received. */
@Entity
public class Issued {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private Long id;
    private long userId;

    protected Issued() {
    }

    public Issued(long userId) {
        this.userId = userId;
    }
}
