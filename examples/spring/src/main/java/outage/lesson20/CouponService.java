package outage.lesson20;

import jakarta.persistence.EntityManager;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
@Transactional
public class CouponService {
    private static final long COUPON = 1;

    private final CouponRepository coupons;
    private final EntityManager entities;

    public CouponService(CouponRepository coupons, EntityManager entities) {
        this.coupons = coupons;
        this.entities = entities;
    }

    /** Reads the stock and writes it back, so it is correct only while a lock keeps other requests out. */
    public void issue(long userId) {
        coupons.findById(COUPON).orElseThrow().decrease();
        entities.persist(new IssuedCoupon(userId));
    }

    public void issueWithRowLock(long userId) {
        coupons.findLockedById(COUPON).decrease();
        entities.persist(new IssuedCoupon(userId));
    }

    public void issueWithVersion(long userId) {
        entities.find(VersionedCoupon.class, COUPON).decrease();
        entities.persist(new IssuedCoupon(userId));
    }

    /** Uses no value that was read earlier, so it is correct however late it runs. */
    public void issueAtomically(long userId) {
        if (coupons.decrease(COUPON) == 0) throw new SoldOutException();
        entities.persist(new IssuedCoupon(userId));
    }
}
