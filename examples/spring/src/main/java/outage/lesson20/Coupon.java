package outage.lesson20;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
public class Coupon {
    @Id
    private Long id;
    private int stock;

    void decrease() {
        if (stock <= 0) throw new SoldOutException();
        stock--;
    }
}
