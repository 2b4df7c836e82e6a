package outage.lesson21;

import java.util.Optional;
import org.springframework.data.jpa.repository.JpaRepository;

public interface PaymentRepository extends JpaRepository<Payment, Long> {
    boolean existsByRequestId(String requestId);

    Optional<Payment> findByRequestId(String requestId);
}
