package outage.lesson24;

import java.util.List;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Sends one query for the posts and one more for each author, unless batch fetching is on. */
@Service
public class BrokenPostService {
    private final BrokenPostRepository posts;

    BrokenPostService(BrokenPostRepository posts) {
        this.posts = posts;
    }

    // snippet: 24.1
    @Transactional(readOnly = true)
    public List<PostView> list() {
        return posts.findTop100ByOrderByIdDesc().stream()
            .map(p -> new PostView(p,
                p.getMember().getName())).toList();
    }
    // end snippet
}
