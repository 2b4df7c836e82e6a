package outage.lesson20;

import static jakarta.persistence.LockModeType.PESSIMISTIC_WRITE;

import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

public interface CouponRepository extends JpaRepository<Coupon, Long> {
    // real: @Lock(PESSIMISTIC_WRITE)
    @Lock(PESSIMISTIC_WRITE)
    Coupon findLockedById(long id);

    // real: SET stock=stock-1 ... AND stock>0
    @Query("UPDATE Coupon SET stock = stock - 1 WHERE id = :id AND stock > 0")
    @Modifying
    int decrease(long id);
}
