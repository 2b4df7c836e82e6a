package outage.lesson07;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
public class HandshakeApplication {
}
