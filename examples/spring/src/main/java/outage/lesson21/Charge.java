package outage.lesson21;

/** The card company's receipt. */
public record Charge(String id, long amount) {
}
