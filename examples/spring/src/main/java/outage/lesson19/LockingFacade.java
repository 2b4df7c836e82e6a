package outage.lesson19;

import org.springframework.stereotype.Service;

/** Holds the lock until the proxy has committed. This works on one server only, because each JVM has its own lock. */
@Service
public class LockingFacade {
    private final Object lock = new Object();
    private final BrokenCouponService s;

    LockingFacade(BrokenCouponService service) {
        this.s = service;
    }

    public void issue(long userId) {
        // real: synchronized (lock) { s.issue(); }
        synchronized (lock) {
            s.issue(userId);
        }
    }
}
