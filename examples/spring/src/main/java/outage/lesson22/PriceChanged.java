package outage.lesson22;

public record PriceChanged(long id) {
}
