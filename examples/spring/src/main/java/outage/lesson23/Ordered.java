package outage.lesson23;

/** The event of an order. Each order has one event, so the order's ID also identifies the event. */
public record Ordered(long orderId) {
}
