package outage.lesson10;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;

/** Passes each taxi's next position to the requests that are waiting for it. */
@Component
public class Positions {
    private final Map<Long, List<Consumer<Position>>> listeners = new ConcurrentHashMap<>();

    /** Calls the listener once, when the taxi next reports its position. */
    public void onNext(long taxiId, Consumer<Position> listener) {
        listeners.compute(taxiId, (id, waiting) -> {
            List<Consumer<Position>> all = waiting == null ? new ArrayList<>() : waiting;
            all.add(listener);
            return all;
        });
    }

    public void report(long taxiId, Position position) {
        List<Consumer<Position>> waiting = listeners.remove(taxiId);
        if (waiting != null) {
            waiting.forEach(listener -> listener.accept(position));
        }
    }
}
