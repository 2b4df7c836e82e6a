package outage.lesson21;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.web.client.RestClient;

@SpringBootApplication
public class PaymentApplication {
    @Bean
    RestClient cardCompany(RestClient.Builder builder, @Value("${card.url}") String url) {
        return builder.baseUrl(url).build();
    }
}
