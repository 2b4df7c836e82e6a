package outage.lesson24;

public record PostView(String title, String author) {
    PostView(Post post, String author) {
        this(post.getTitle(), author);
    }
}
