package outage.lesson28;

import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Phones send and fetch over HTTP. A real chat must also check that the user is a member of the room. */
@RestController
@RequestMapping("/rooms/{room}/messages")
class ChatController {
    private static final Logger LOG = LoggerFactory.getLogger(ChatController.class);

    private final MessageStore store;
    private final RedisTemplate<String, Message> redis;

    ChatController(MessageStore store, RedisTemplate<String, Message> redis) {
        this.store = store;
        this.redis = redis;
    }

    /** The response is the acknowledgment. It says that the message is stored, and not that anybody received it. */
    @PostMapping
    void send(@PathVariable long room, @RequestBody Draft draft) {
        Message message;
        try {
            message = store.store(room, draft);
        } catch (DuplicateKeyException resend) {
            return;
        }
        try {
            redis.convertAndSend(ChatApplication.CHANNEL, message);
        } catch (DataAccessException e) {
            LOG.warn("Message {} of room {} was not published: {}", message.seq(), room, e.getMessage());
        }
    }

    @GetMapping
    List<Message> after(@PathVariable long room, @RequestParam long after) {
        return store.after(room, after);
    }
}
