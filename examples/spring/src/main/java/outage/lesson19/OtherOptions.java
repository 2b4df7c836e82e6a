package outage.lesson19;

import jakarta.persistence.EntityManager;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;

/** The other options of the lesson's Fix step. */
@Service
public class OtherOptions {
    private final CouponRepository coupons;
    private final IssuedRepository issued;
    private final EntityManager entityManager;

    OtherOptions(CouponRepository coupons, IssuedRepository issued, EntityManager entityManager) {
        this.coupons = coupons;
        this.issued = issued;
        this.entityManager = entityManager;
    }

    /** Oversells, because every connection in the pool reads the same stock. */
    // real: @Transactional
    @Transactional
    public void withoutLock(long userId) {
        issue(coupons.findById(1L).orElseThrow(), userId);
    }

    /** Issues exactly the stock, but most requests end in a deadlock. */
    @Transactional(isolation = Isolation.SERIALIZABLE)
    public void serializable(long userId) {
        issue(coupons.findById(1L).orElseThrow(), userId);
    }

    /** Issues exactly the stock, because the row lock lasts until the commit. */
    @Transactional
    public void pessimistic(long userId) {
        issue(coupons.findForUpdateById(1L).orElseThrow(), userId);
    }

    /** Never oversells, but of the requests that read the same version, only one commits. */
    @Transactional
    public void optimistic(long userId) {
        entityManager.find(VersionedCoupon.class, 1L).decrease();
        issued.save(new Issued(userId));
    }

    private void issue(Coupon coupon, long userId) {
        if (coupon.getStock() <= 0) throw new SoldOutException();
        issued.save(new Issued(userId));
        coupon.setStock(coupon.getStock() - 1);
    }
}
