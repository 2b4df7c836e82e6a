package outage.lesson20;

/** Another request has held the lock for too long, so the client should try again later. */
public class BusyException extends RuntimeException {
}
