package outage.lesson28;

import java.util.List;

/** The messages that a phone shows for one room. */
public interface Inbox {
    /** Takes a live message from the WebSocket. */
    void receive(Message message);

    /** Fetches missed messages. The phone calls this after every connection. */
    void catchUp();

    List<Message> shown();
}
