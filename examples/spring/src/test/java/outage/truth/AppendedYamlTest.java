package outage.truth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static outage.support.Program.unchecked;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.mock.env.MockEnvironment;

/** Appends the Spring settings of every block and lesson to files that an application may already have. */
class AppendedYamlTest {
    private static final Pattern YAML = Pattern.compile("(?ms)^```yaml[^\n]*\n(.*?)^```$");
    private static final Pattern SPRING_KEY = Pattern.compile("(?m)^(spring|server|management|resilience4j)[.:]");
    private static final String NESTED = "spring:\n  data:\n    redis:\n      timeout: 9s\nserver:\n  port: 8080\n";
    private static final String PROFILE_LAST = NESTED + "---\nspring.config.activate.on-profile: local\n";

    @TempDir
    private Path folder;

    @Test
    void everyStepTakesEffectAtTheEndOfAFile() throws IOException {
        assertThat(readSteps()).hasSizeGreaterThan(40).allSatisfy(step -> {
            Map<String, String> settings = load("application.yml", step);
            assertThat(settings).isNotEmpty();
            for (String existing : List.of(NESTED, PROFILE_LAST, NESTED + "---\n", step)) {
                assertThat(load("application.yml", existing + step)).containsAllEntriesOf(settings);
            }
            if (step.lines().findFirst().orElseThrow().contains(".properties")) {
                assertThat(load("application.properties", "spring.data.redis.timeout=9s\n" + step))
                    .containsAllEntriesOf(settings);
            }
        });
    }

    @Test
    void withoutItsOwnDocumentAStepIsIgnoredOrStopsTheApp() throws IOException {
        String step = "spring.jpa.open-in-view: false\n";
        assertThat(load("application.yml", PROFILE_LAST + step)).doesNotContainKey("spring.jpa.open-in-view");
        assertThatThrownBy(() -> load("application.yml", step + step)).hasStackTraceContaining("duplicate key");
    }

    /** A parameter's name stands for its value. */
    private static List<String> readSteps() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("../../lessons"))) {
            return files.filter(file -> file.toString().endsWith(".md"))
                .flatMap(file -> YAML.matcher(unchecked(() -> Files.readString(file))).results())
                .map(fence -> fence.group(1).replaceAll("\\{\\{(\\w+)}}", "$1"))
                .filter(SPRING_KEY.asPredicate()).toList();
        }
    }

    private Map<String, String> load(String name, String text) throws IOException {
        Path file = Files.writeString(folder.resolve(name), text);
        var environment = new MockEnvironment().withProperty("spring.config.location", file.toUri().toString());
        ConfigDataEnvironmentPostProcessor.applyTo(environment);
        Map<String, String> settings = new HashMap<>();
        for (var source : environment.getPropertySources()) {
            if (source instanceof OriginTrackedMapPropertySource document) {
                document.getSource().forEach((key, value) -> settings.putIfAbsent(key, value.toString()));
            }
        }
        return settings;
    }
}
