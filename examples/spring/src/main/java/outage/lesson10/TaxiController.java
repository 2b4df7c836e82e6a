package outage.lesson10;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.async.DeferredResult;

@RestController
public class TaxiController {
    private final Positions positions;

    TaxiController(Positions positions) {
        this.positions = positions;
    }

    // snippet: 10.2
    @GetMapping("/taxis/{id}/next")
    DeferredResult<Position> next(@PathVariable long id) {
        // Responds with 503 after 30,000 ms without an update.
        var result = new DeferredResult<Position>(30_000L);
        positions.onNext(id, result::setResult);
        return result;
    }
    // end snippet

    @PutMapping("/taxis/{id}")
    void report(@PathVariable long id, @RequestBody Position position) {
        positions.report(id, position);
    }
}
