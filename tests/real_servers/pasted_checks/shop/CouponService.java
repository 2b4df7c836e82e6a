import jakarta.persistence.*;
import java.util.concurrent.CountDownLatch;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Primary;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** This service oversells, and each subclass has the fix of one row. */
@Primary
@Service("unprotected")
class CouponService {
    /** It makes all buyers read the stock before any of them writes it. */
    static volatile CountDownLatch readers;

    @Autowired CouponRepository coupons;
    @Autowired IssuedRepository issued;
    @Autowired EntityManager entities;

    Stock load() {
        return entities.find(Coupon.class, 1L);
    }

    @Transactional
    public void issue(long userId) {
        Stock coupon = load();
        readers.countDown();
        Concurrently.await(() -> readers.getCount() == 0);
        if (coupon.getStock() <= 0) throw new SoldOutException();
        coupon.setStock(coupon.getStock() - 1);
        issued.save(new Issued(userId));
    }
}

@Service("row")
class RowLockService extends CouponService {
    // paste: coupon-locks row coupon-row-lock 2
}

@Service("atomic")
class AtomicService extends CouponService {
    // paste: coupon-locks atomic coupon-atomic-update 3
}

@Service("version")
class VersionService extends CouponService {
    @Override
    Stock load() {
        return entities.find(VersionedCoupon.class, 1L);
    }
}

@MappedSuperclass
class Stock {
    @Id long id;
    int stock;

    int getStock() {
        return stock;
    }

    void setStock(int stock) {
        this.stock = stock;
    }
}

@Entity
class Coupon extends Stock {}

@Entity
@Table(name = "coupon")
class VersionedCoupon extends Stock {
    // paste: coupon-locks version coupon-version 2
}

@Entity
class Issued {
    @Id @GeneratedValue(strategy = GenerationType.IDENTITY) Long id;
    long userId;

    Issued() {}

    Issued(long userId) {
        this.userId = userId;
    }
}

class SoldOutException extends RuntimeException {}
