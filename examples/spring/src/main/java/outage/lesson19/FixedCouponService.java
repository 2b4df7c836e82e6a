package outage.lesson19;

import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Issues exactly the stock on any number of servers, because MySQL checks it under the row lock. */
@Service
public class FixedCouponService {
    private final CouponRepository coupons;
    private final IssuedRepository issued;

    FixedCouponService(CouponRepository coupons, IssuedRepository issued) {
        this.coupons = coupons;
        this.issued = issued;
    }

    // snippet: 19.3
    @Transactional
    public void issue(long userId) {
        if (coupons.decrease(1L) == 0) throw new SoldOutException();
        issued.save(new Issued(userId));
    }
    // end snippet
}
