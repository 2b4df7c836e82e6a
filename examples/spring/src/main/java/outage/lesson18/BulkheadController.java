package outage.lesson18;

import io.github.resilience4j.bulkhead.BulkheadFullException;
import io.github.resilience4j.bulkhead.annotation.Bulkhead;
import org.springframework.context.annotation.Profile;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** The shop for virtual threads. Tomcat then starts every request at once, so the shop must reject the excess. */
@RestController
@Profile("bulkhead")
public class BulkheadController {
    @Bulkhead(name = "orders")
    @PostMapping("/orders")
    public void order() throws InterruptedException {
        Thread.sleep(200);
    }

    /** Without this handler, a rejected order would get a 500 and a stack trace in the log. */
    @ExceptionHandler(BulkheadFullException.class)
    @ResponseStatus(HttpStatus.SERVICE_UNAVAILABLE)
    public void rejectOrder() {
    }
}
