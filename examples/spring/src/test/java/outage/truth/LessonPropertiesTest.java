package outage.truth;

import static org.assertj.core.api.Assertions.assertThat;
import static outage.support.Program.unchecked;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import outage.support.Boot;

/**
 * Spring Boot ignores a property that it does not know, so this test looks up each property of the lessons in the
 * metadata of the running version. A property for the other version needs a comment above it that starts with "Boot 3"
 * or "Boot 4", or that version in parentheses after it, and the lesson must also show its replacement.
 */
class LessonPropertiesTest {
    private static final Pattern FULL_NAME =
        Pattern.compile("(?<![\\w.-])(spring|server|management|logging|resilience4j)\\.[a-z][\\w.-]*(\\*|\\w)");
    /** Fix has room only for the end of a name, as in {@code real "hikari.connection-timeout: 250"}. */
    private static final Pattern SHORT_NAME = Pattern.compile("^real \"([a-z]+([.-][a-z]+)+)(=|: )");
    private static final Pattern VERSION_COMMENT = Pattern.compile("^# Boot (\\d)");
    private static final Pattern VERSION_NOTE = Pattern.compile("[^`]*` ?\\(Boot (\\d)");
    private static final String VERSION = Boot.isVersion4() ? "4" : "3";
    private static final Map<String, JsonNode> METADATA = new HashMap<>();

    @BeforeAll
    static void readMetadata() throws IOException {
        String name = "META-INF/spring-configuration-metadata.json";
        List<URL> files = Collections.list(ClassLoader.getSystemResources(name));
        Path feign = Path.of("target/boot" + VERSION, "feign/spring-cloud-openfeign-core.jar");
        files.add(URI.create("jar:" + feign.toUri() + "!/" + name).toURL());
        for (URL file : files) {
            try (InputStream json = file.openStream()) {
                new ObjectMapper().readTree(json).path("properties")
                    .forEach(property -> METADATA.put(property.get("name").asText(), property));
            }
        }
    }

    @Test
    void everyPropertyInTheLessonsWorksOrNamesItsVersion() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("../../lessons"))) {
            var texts = files.filter(file -> file.toString().matches(".*(\\.md|/experiments/.*\\.lab)")).toList();
            assertThat(texts).hasSizeGreaterThanOrEqualTo(60).allSatisfy(file ->
                assertThat(findIgnoredProperties(unchecked(() -> Files.readString(file)))).as("%s", file).isEmpty());
        }
    }

    @Test
    void aMisspelledOrReplacedPropertyIsFound() {
        assertThat(findIgnoredProperties("Set `spring.data.redis.time-out`.")).hasSize(1);
        assertThat(findIgnoredProperties("real \"threads.max-queue: 10\"")).hasSize(1);
        assertThat(findIgnoredProperties("spring.redis.timeout=1s")).hasSize(1);
        String both = "spring.http.client.read-timeout=1s\nspring.http.clients.read-timeout=1s";
        assertThat(findIgnoredProperties(both)).hasSize(1);
        assertThat(findIgnoredProperties("# Boot 3\nspring.http.client.read-timeout=1s"))
            .hasSize(Boot.isVersion4() ? 1 : 0);
        String noted = "`spring.http.clients.read-timeout` (Boot %d) or `spring.http.client.read-timeout` (Boot %d)";
        assertThat(findIgnoredProperties(noted.formatted(4, 3))).isEmpty();
        assertThat(findIgnoredProperties(noted.formatted(3, 4))).hasSize(1);
    }

    private static List<String> findIgnoredProperties(String text) {
        List<String> ignored = new ArrayList<>();
        String version = VERSION;
        for (String line : text.lines().toList()) {
            Matcher comment = VERSION_COMMENT.matcher(line);
            if (comment.find()) version = comment.group(1);
            if (line.startsWith("```")) version = VERSION;
            for (MatchResult match : FULL_NAME.matcher(line).results().toList()) {
                String name = match.group();
                Matcher note = VERSION_NOTE.matcher(line.substring(match.end()));
                boolean isForThisVersion = VERSION.equals(note.lookingAt() ? note.group(1) : version);
                if (!isSupported(name) && (isForThisVersion || !hasReplacement(text, name))) ignored.add(name);
            }
            Matcher shortName = SHORT_NAME.matcher(line);
            if (shortName.find() && !endsSupportedName(shortName.group(1))) ignored.add(shortName.group(1));
        }
        return ignored;
    }

    private static boolean isSupported(String name) {
        return streamSupportedNames().anyMatch(known -> known.equals(name)
            || name.endsWith("*") && known.startsWith(name.substring(0, name.length() - 1))
            || name.startsWith(known + ".") && acceptsAnyKey(known));
    }

    private static boolean acceptsAnyKey(String name) {
        String type = METADATA.get(name).path("type").asText();
        return type.startsWith("java.util.Map") || type.equals("java.util.Properties");
    }

    private static boolean endsSupportedName(String end) {
        return streamSupportedNames().anyMatch(known -> known.equals(end) || known.endsWith("." + end));
    }

    /** A deprecated property does not count, because Boot 4 lists some that it no longer reads as merely deprecated. */
    private static Stream<String> streamSupportedNames() {
        return METADATA.keySet().stream().filter(name -> !METADATA.get(name).has("deprecation"));
    }

    /** A property that was removed without a replacement needs none. */
    private static boolean hasReplacement(String text, String name) {
        JsonNode property = METADATA.get(name);
        return property == null || text.contains(property.path("deprecation").path("replacement").asText(""));
    }
}
