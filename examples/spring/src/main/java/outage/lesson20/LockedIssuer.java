package outage.lesson20;

import static java.util.concurrent.TimeUnit.SECONDS;

import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** The locks that the lesson's Fix step compares. None of them is both safe and fast when its holder freezes. */
@Component
public class LockedIssuer {
    private static final Logger log = LoggerFactory.getLogger(LockedIssuer.class);

    private final RLock lock;
    private final CouponService couponService;

    public LockedIssuer(RedissonClient redisson, CouponService couponService) {
        this.lock = redisson.getLock("coupon:1");
        this.couponService = couponService;
    }

    public void issueWithShortLease(long userId) {
        // real: lock.lock(3, SECONDS)
        lock.lock(3, SECONDS);
        issueAndUnlock(userId);
    }

    public void issueWithLongLease(long userId) {
        // real: lock.lock(10, SECONDS)
        lock.lock(10, SECONDS);
        issueAndUnlock(userId);
    }

    public void issueWithWatchdog(long userId) {
        // real: lock.lock()
        lock.lock();
        issueAndUnlock(userId);
    }

    // real: synchronized
    public synchronized void issueWithJvmLock(long userId) {
        couponService.issue(userId);
    }

    private void issueAndUnlock(long userId) {
        try {
            couponService.issue(userId);
        } finally {
            try {
                lock.unlock();
            } catch (IllegalMonitorStateException e) {
                log.warn("The lease expired before the commit");
            }
        }
    }
}
