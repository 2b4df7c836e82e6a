package outage.lesson22;

/** Slow work that keeps the transaction open after the price has been updated. */
public interface SearchIndex {
    void update(long id);
}
