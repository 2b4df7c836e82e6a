package outage.lesson20;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;

/** The UPDATE of this coupon fails if another transaction has changed the row since it was read. */
@Entity
public class VersionedCoupon {
    @Id
    private Long id;
    private int stock;
    // real: @Version
    @Version
    private long version;

    void decrease() {
        if (stock <= 0) throw new SoldOutException();
        stock--;
    }
}
