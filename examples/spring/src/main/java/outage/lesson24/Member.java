package outage.lesson24;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import java.util.List;

@Entity
public class Member {
    @Id
    private Long id;
    private String name;
    @OneToMany(mappedBy = "member")
    private List<Post> posts;

    public String getName() {
        return name;
    }
}
