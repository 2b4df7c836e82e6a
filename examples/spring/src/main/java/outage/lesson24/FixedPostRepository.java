package outage.lesson24;

import java.util.List;
import org.springframework.data.jpa.repository.EntityGraph;
import org.springframework.data.jpa.repository.JpaRepository;

public interface FixedPostRepository extends JpaRepository<Post, Long> {
    // snippet: 24.2
    @EntityGraph(attributePaths = "member")
    List<Post> findTop100ByOrderByIdDesc();
    // end snippet
}
