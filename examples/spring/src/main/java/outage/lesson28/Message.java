package outage.lesson28;

/** A stored message. {@code seq} is its message ID, which counts 1, 2, 3 within the room. */
public record Message(long room, long seq, String text) {
}
