package outage.lesson24;

import java.util.List;
import org.springframework.data.jpa.repository.JpaRepository;

public interface BrokenPostRepository extends JpaRepository<Post, Long> {
    List<Post> findTop100ByOrderByIdDesc();
}
