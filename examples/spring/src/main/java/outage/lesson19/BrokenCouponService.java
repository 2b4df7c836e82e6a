package outage.lesson19;

import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Issues about twice the stock, because the proxy commits after the method has released its lock. */
@Service
public class BrokenCouponService {
    private final CouponRepository coupons;
    private final IssuedRepository issued;

    BrokenCouponService(CouponRepository coupons, IssuedRepository issued) {
        this.coupons = coupons;
        this.issued = issued;
    }

    // real: @Transactional synchronized
    // snippet: 19.1
    @Transactional
    public synchronized void issue(long userId) {
        Coupon coupon = coupons.findById(1L).orElseThrow();
        if (coupon.getStock() <= 0) throw new SoldOutException();
        issued.save(new Issued(userId));
        coupon.setStock(coupon.getStock() - 1);
        coupons.flush();
    }
    // end snippet
}
