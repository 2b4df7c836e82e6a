import org.springframework.data.jpa.repository.JpaRepository;
// paste: coupon-locks atomic coupon-atomic-update 1

interface CouponRepository extends JpaRepository<Coupon, Long> {
    // paste: coupon-locks atomic coupon-atomic-update 2
    // paste: coupon-locks row coupon-row-lock 1
}

interface IssuedRepository extends JpaRepository<Issued, Long> {}
