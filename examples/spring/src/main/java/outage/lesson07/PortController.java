package outage.lesson07;

import jakarta.servlet.http.HttpServletRequest;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Returns the caller's port, which differs for each TCP connection. */
@RestController
public class PortController {
    @GetMapping("/port")
    String port(HttpServletRequest request) {
        return Integer.toString(request.getRemotePort());
    }
}
