package outage.tradeoffs;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** One controller that runs unchanged on Tomcat or WebFlux, whichever is on the class path. */
@EnableAutoConfiguration
@RestController
public class JsonEndpoint {
    public record Item(long id, String name, int price) {}

    public static void main(String[] arguments) {
        SpringApplication.run(JsonEndpoint.class, arguments);
        EchoConsole.run();
    }

    @GetMapping("/items/{id}")
    Item item(@PathVariable("id") long id) {
        return new Item(id, "item " + id, 1000);
    }
}
