package outage.lesson10;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;

/** Keeps each taxi's latest position, and passes the next one to the requests that are waiting for it. */
@Component
public class Positions {
    private final Map<Long, Update> latest = new HashMap<>();
    private final Map<Long, Set<Consumer<Update>>> listeners = new HashMap<>();

    /**
     * Calls the listener once, as soon as the taxi has a version other than {@code seen}, and returns the action that
     * unregisters it. The check and the registration share a lock, so no report can fall between them.
     */
    public Runnable onChange(long taxiId, long seen, Consumer<Update> listener) {
        Update update;
        synchronized (this) {
            update = latest.get(taxiId);
            // Versions start again when the server restarts, so a lower version is also a change.
            if (update == null || update.version() == seen) {
                listeners.computeIfAbsent(taxiId, id -> new HashSet<>()).add(listener);
                return () -> unregister(taxiId, listener);
            }
        }
        listener.accept(update);
        return () -> { };
    }

    public void report(long taxiId, Position position) {
        Update update;
        Set<Consumer<Update>> waiting;
        synchronized (this) {
            update = latest.compute(taxiId, (id, old) -> new Update(old == null ? 1 : old.version() + 1, position));
            waiting = listeners.remove(taxiId);
        }
        if (waiting != null) waiting.forEach(listener -> listener.accept(update));
    }

    synchronized int countListeners(long taxiId) {
        return listeners.getOrDefault(taxiId, Set.of()).size();
    }

    private synchronized void unregister(long taxiId, Consumer<Update> listener) {
        Set<Consumer<Update>> waiting = listeners.get(taxiId);
        if (waiting != null && waiting.remove(listener) && waiting.isEmpty()) listeners.remove(taxiId);
    }
}
