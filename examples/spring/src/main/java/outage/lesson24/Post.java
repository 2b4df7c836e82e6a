package outage.lesson24;

import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;

@Entity
public class Post {
    @Id
    private Long id;
    private String title;
    // real: @ManyToOne(fetch = LAZY)
    @ManyToOne(fetch = FetchType.LAZY)
    private Member member;

    public String getTitle() {
        return title;
    }

    public Member getMember() {
        return member;
    }
}
