package outage.lesson20;

import java.util.concurrent.TimeUnit;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Takes the lock before the transaction begins, and releases it after the commit. */
@Component
public class CouponFacade {
    private static final Logger log = LoggerFactory.getLogger(CouponFacade.class);

    private final RedissonClient redisson;
    private final CouponService couponService;

    public CouponFacade(RedissonClient redisson, CouponService couponService) {
        this.redisson = redisson;
        this.couponService = couponService;
    }

    // snippet: 20.1
    // This method must not be @Transactional.
    public void issue(long userId) throws InterruptedException {
        RLock lock = redisson.getLock("coupon:1");
        // Waits up to 5 s. Without a lease, the watchdog renews it.
        if (!lock.tryLock(5, TimeUnit.SECONDS))
            throw new BusyException();
        try {
            // This is a @Transactional method in another bean.
            couponService.issue(userId);
        } finally {
            // Do not check isHeldByCurrentThread() first. If it
            // throws, the watchdog keeps renewing the lock.
            try {
                lock.unlock();
            } catch (RuntimeException e) {
                log.warn("The lock was lost or not released", e);
            }
        }
    }
    // end snippet
}
