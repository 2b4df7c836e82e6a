package outage.lesson28;

/** What a phone sends. {@code clientId} is the client message ID, which stays the same in a resend. */
public record Draft(String clientId, String text) {
}
