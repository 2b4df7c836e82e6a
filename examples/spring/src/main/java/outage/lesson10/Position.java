package outage.lesson10;

public record Position(double latitude, double longitude) {
}
