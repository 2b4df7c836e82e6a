package outage.lesson24;

import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;

/** A post whose author is loaded eagerly, which is JPA's default and no fix. */
@Entity
public class EagerPost {
    @Id
    private Long id;
    // real: @ManyToOne(fetch = EAGER)
    @ManyToOne(fetch = FetchType.EAGER)
    private Member member;
}
