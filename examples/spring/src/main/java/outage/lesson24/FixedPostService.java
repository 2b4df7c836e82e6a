package outage.lesson24;

import java.util.List;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** The same code sends a single query, because its repository joins the authors. */
@Service
public class FixedPostService {
    private final FixedPostRepository posts;

    FixedPostService(FixedPostRepository posts) {
        this.posts = posts;
    }

    @Transactional(readOnly = true)
    public List<PostView> list() {
        return posts.findTop100ByOrderByIdDesc().stream()
            .map(p -> new PostView(p, p.getMember().getName())).toList();
    }
}
