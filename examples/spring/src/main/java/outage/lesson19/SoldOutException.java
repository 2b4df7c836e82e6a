package outage.lesson19;

public class SoldOutException extends RuntimeException {
}
