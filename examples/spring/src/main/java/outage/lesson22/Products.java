package outage.lesson22;

import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

public interface Products extends JpaRepository<Product, Long> {
    @Modifying
    @Query("update Product p set p.price = :price where p.id = :id")
    void updatePrice(long id, int price);
}
