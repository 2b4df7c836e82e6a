package outage.lesson13;

/** Sends an email, which cannot be undone. */
public interface MailServer {
    void send(String order);
}
