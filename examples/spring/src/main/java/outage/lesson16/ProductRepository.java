package outage.lesson16;

import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Query;
import org.springframework.transaction.annotation.Transactional;

public interface ProductRepository extends JpaRepository<Product, Long> {
    /** Takes 50 ms, ten times as long as in the lesson, like the calls in {@link OtherApis}. */
    @Transactional(readOnly = true)
    @Query(value = "select name from product where id = :id and sleep(0.05) = 0", nativeQuery = true)
    String findName(long id);
}
