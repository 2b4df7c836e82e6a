package outage.tradeoffs;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

/** The row that StompChat saves for each message. */
@Entity
public class ChatMessage {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private Long id;
    private String room;
    private String body;

    protected ChatMessage() {
    }

    ChatMessage(String room, String body) {
        this.room = room;
        this.body = body;
    }
}
