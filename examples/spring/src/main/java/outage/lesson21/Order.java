package outage.lesson21;

public record Order(long userId, long amount) {
}
