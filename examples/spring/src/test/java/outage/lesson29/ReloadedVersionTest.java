package outage.lesson29;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;
import outage.support.App;
import outage.support.MySql;

/** JPA checks the version that the request has loaded, which is not the version that the user's form has read. */
class ReloadedVersionTest {
    @EnableAutoConfiguration
    static class Application {
    }

    @Entity(name = "profile")
    static class Profile {
        @Id
        private Long id;
        private String name;
        @Version
        private long version;
    }

    @Test
    void theSecondFormOverwritesTheFirst() {
        MySql mysql = new MySql();
        try (ConfigurableApplicationContext app = App.of(Application.class).with(mysql).start()) {
            mysql.jdbc().update("INSERT INTO profile (id, name, version) VALUES (1, 'old', 7)");
            EntityManager entities = app.getBean(EntityManager.class);
            for (String name : new String[] {"first", "second"}) {
                app.getBean(TransactionTemplate.class)
                    .executeWithoutResult(status -> entities.find(Profile.class, 1L).name = name);
            }
            assertThat(mysql.jdbc().queryForMap("SELECT name, version FROM profile"))
                .containsEntry("name", "second").containsEntry("version", 9L);
        }
    }
}
