package outage.lesson20;

public class SoldOutException extends RuntimeException {
}
