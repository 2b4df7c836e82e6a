package outage.lesson19;

import jakarta.persistence.LockModeType;
import java.util.Optional;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.query.Param;

public interface CouponRepository extends JpaRepository<Coupon, Long> {
    // snippet: 19.2
    @Modifying
    @Query("update Coupon c set c.stock = c.stock - 1"
         + " where c.id = :id and c.stock > 0")
    int decrease(@Param("id") long id);
    // end snippet

    // real: @Lock(PESSIMISTIC_WRITE)
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<Coupon> findForUpdateById(long id);
}
