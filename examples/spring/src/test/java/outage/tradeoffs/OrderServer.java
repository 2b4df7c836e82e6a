package outage.tradeoffs;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.startup.Tomcat;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.core.StringRedisTemplate;
import outage.support.Boot;

/**
 * The application server of tests/real_servers/deployment.py. Each request writes its path to Redis as a key,
 * through the Lettuce client that Spring Boot configures. The rest of Spring Boot is left out, because a run starts
 * dozens.
 */
public final class OrderServer extends HttpServlet {
    private final transient StringRedisTemplate redis;
    private final String order;

    private OrderServer(StringRedisTemplate redis, int orderBytes) {
        this.redis = redis;
        this.order = "x".repeat(orderBytes);
    }

    /** Takes Spring properties as NAME=VALUE. */
    public static void main(String[] properties) throws LifecycleException {
        var context = new AnnotationConfigApplicationContext();
        TestPropertyValues.of(properties).applyTo(context);
        context.register(Boot.REDIS);
        context.refresh();

        var environment = context.getEnvironment();
        String address = environment.getRequiredProperty("server.address");
        var tomcat = new Tomcat();
        tomcat.setBaseDir("tomcat-" + address);
        tomcat.setPort(environment.getRequiredProperty("server.port", Integer.class));
        tomcat.getConnector().setProperty("address", address);
        var orders = new OrderServer(context.getBean(StringRedisTemplate.class),
            environment.getRequiredProperty("order.bytes", Integer.class));
        Tomcat.addServlet(tomcat.addContext("", null), "orders", orders).addMapping("/*");
        tomcat.start();
        tomcat.getServer().await();
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) {
        // Like Spring Boot's liveness and readiness probes, these paths do not depend on Redis.
        if (request.getRequestURI().startsWith("/actuator/health/")) return;
        try {
            redis.opsForValue().set(request.getRequestURI(), order);
        } catch (DataAccessException failed) {
            response.setStatus(HttpServletResponse.SC_INTERNAL_SERVER_ERROR);
        }
    }
}
