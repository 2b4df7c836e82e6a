package app;

import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import java.util.Map;
import java.util.function.Function;
// Boot 3.5: org.springframework.boot.web.client.RestTemplateBuilder
import org.springframework.boot.restclient.RestTemplateBuilder;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;

/** Has the blocking HTTP clients, each created in a usual way, and the API that they call. Existing apps still use RestTemplate. */
@SuppressWarnings("removal")
@EnableFeignClients
@RestController
public class Clients {
    @FeignClient(name = "api", url = "http://127.0.0.1:${server.port}")
    public interface Api {
        @GetMapping
        String get(URI uri);
    }

    private final Map<String, Function<URI, String>> clients;

    Clients(Api feign, RestTemplateBuilder templateBuilder, RestClient.Builder clientBuilder) {
        clients = Map.of("Feign", feign::get,
            "RestTemplateBuilder", get(templateBuilder.build()), "RestTemplate()", get(new RestTemplate()),
            "RestClient.Builder", get(clientBuilder.build()), "RestClient.create()", get(RestClient.create()),
            "RestClient.builder()", get(RestClient.builder().build()),
            "SimpleFactory", get(RestClient.builder().requestFactory(new SimpleClientHttpRequestFactory()).build()));
    }

    @GetMapping("/call")
    String call(String client, int port, int millis) {
        try {
            return clients.get(client).apply(URI.create("http://127.0.0.1:" + port + "/port?millis=" + millis));
        } catch (RuntimeException error) {
            return "failed: " + error;
        }
    }

    @GetMapping("/port")
    String port(HttpServletRequest request, int millis) throws InterruptedException {
        Thread.sleep(millis);
        return Integer.toString(request.getRemotePort());
    }

    private static Function<URI, String> get(RestTemplate template) {
        return uri -> template.getForObject(uri, String.class);
    }

    private static Function<URI, String> get(RestClient client) {
        return uri -> client.get().uri(uri).retrieve().body(String.class);
    }
}
