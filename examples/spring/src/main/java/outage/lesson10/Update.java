package outage.lesson10;

/** A taxi's position, with the version that the app sends back in its next poll. Versions count from 1. */
public record Update(long version, Position position) {
}
