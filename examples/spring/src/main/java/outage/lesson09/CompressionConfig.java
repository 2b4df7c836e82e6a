/* The lesson shows this package line, which does not compile until the reader fills it in.
// snippet: 09.2
// Use the package of your @SpringBootApplication class.
package <YOUR_PACKAGE>;
// end snippet
*/
package outage.lesson09;

import org.springframework.context.annotation.Profile;
// snippet: 09.2
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.util.Collections;
import java.util.Enumeration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
// end snippet

/**
 * Tomcat accepts every browser's offer of permessage-deflate, and no property changes that. It reads the offer from
 * the servlet request, so a filter can hide it, whereas a HandshakeInterceptor cannot.
 */
@Profile("no-compression")
// snippet: 09.2
@Configuration
public class CompressionConfig {
    // Check: the app prints this line when it starts.
    CompressionConfig() {
        System.out.println("CompressionConfig is loaded");
    }

    @Bean
    Filter noWebSocketCompression() {
        return (request, response, chain) -> chain.doFilter(
            hide((HttpServletRequest) request), response);
    }

    private static HttpServletRequest hide(HttpServletRequest request) {
        return new HttpServletRequestWrapper(request) {
            @Override
            public Enumeration<String> getHeaders(String name) {
                if ("Sec-WebSocket-Extensions".equalsIgnoreCase(name))
                    return Collections.emptyEnumeration();
                return super.getHeaders(name);
            }
        };
    }
}
// Check: a browser's 101 response has no Sec-WebSocket-Extensions.
// end snippet
