package outage.lesson28;

import java.util.ArrayList;
import java.util.List;

/** Fetches after the highest ID, so it never gets a message that a later one has overtaken. */
public class BrokenInbox implements Inbox {
    private final ChatClient server;
    private final List<Message> shown = new ArrayList<>();
    private long highestSeq;

    public BrokenInbox(ChatClient server) {
        this.server = server;
    }

    @Override
    public synchronized void receive(Message message) {
        if (message.seq() <= highestSeq) return;
        shown.add(message);
        highestSeq = message.seq();
    }

    // real: fetchAfter(highestSeq)
    @Override
    public synchronized void catchUp() {
        List<Message> page;
        do {
            page = server.fetchAfter(highestSeq);
            page.forEach(this::receive);
        } while (page.size() == MessageStore.PAGE);
    }

    @Override
    public synchronized List<Message> shown() {
        return List.copyOf(shown);
    }
}
