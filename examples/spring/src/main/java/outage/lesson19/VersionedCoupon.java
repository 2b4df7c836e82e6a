package outage.lesson19;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;

/** A coupon with an optimistic lock: an UPDATE fails if the row has changed since it was read. */
@Entity
public class VersionedCoupon {
    @Id
    private Long id;
    private int stock;
    // real: @Version
    @Version
    private long version;

    public void decrease() {
        if (stock <= 0) throw new SoldOutException();
        stock--;
    }
}
