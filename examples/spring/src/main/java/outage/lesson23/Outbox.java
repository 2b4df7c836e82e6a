package outage.lesson23;

import java.util.List;
import org.springframework.data.jpa.repository.JpaRepository;

public interface Outbox extends JpaRepository<OutboxEvent, Long> {
    List<OutboxEvent> findTop100ByOrderByIdAsc();
}
