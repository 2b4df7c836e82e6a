package outage.lesson10;

import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.async.DeferredResult;

@RestController
public class TaxiController {
    private final Positions positions;

    TaxiController(Positions positions) {
        this.positions = positions;
    }

    // snippet: 10.3
    @GetMapping("/taxis/{id}/next")
    DeferredResult<Object> next(@PathVariable long id,
            @RequestParam long seen) {
        // Responds with 204 after 30,000 ms without an update.
        var result = new DeferredResult<Object>(30_000L,
            ResponseEntity.noContent().build());
        // seen is the app's last version. If the position changed
        // between two polls, this responds at once.
        var stop = positions.onChange(id, seen, result::setResult);
        result.onCompletion(stop);
        return result;
    }
    // end snippet

    @PutMapping("/taxis/{id}")
    void report(@PathVariable long id, @RequestBody Position position) {
        positions.report(id, position);
    }
}
