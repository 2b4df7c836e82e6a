package outage.support;

import java.util.Map;

/** Something that a Spring application can connect to. */
public interface Server extends AutoCloseable {
    String HOST = "127.0.0.1";

    /** Returns the Spring Boot properties that point an application at this server. */
    Map<String, String> properties();

    @Override
    void close();
}
