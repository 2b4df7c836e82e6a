package outage.support;

import static outage.support.Program.unchecked;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The result of a world that the simulator has run. A world with a failing {@code expect} fails the test. */
public final class Lab {
    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

    private final JsonNode variants;

    private Lab(Path world, String... options) {
        List<String> command = new ArrayList<>(List.of("sh", "-c", "exec \"$@\" >result.json", "sh",
            program(), "run", world.toAbsolutePath().toString(), "--json"));
        command.addAll(List.of(options));
        Path folder = Program.newFolder("lab");
        new Program(folder, Map.of(), command).run();
        variants = unchecked(() -> new ObjectMapper().readTree(folder.resolve("result.json").toFile())).get("variants");
    }

    public static String program() {
        return System.getenv().getOrDefault("OUTAGE_PROGRAM", PROJECT + "/build/release/outage");
    }

    /** Runs a world of src/test/resources, with options of {@code outage run} such as {@code --set}. */
    public static Lab world(String resource, String... options) {
        return new Lab(Path.of("src/test/resources", resource), options);
    }

    /** Runs the world of a lesson's first question, for example of {@code 19-coupons}. */
    public static Lab lesson(String folder, String... options) {
        return new Lab(PROJECT.resolve("lessons").resolve(folder).resolve("world.lab"), options);
    }

    public static Lab script(String text) {
        return new Lab(unchecked(() -> Files.writeString(Program.newFolder("world").resolve("world.lab"), text)));
    }

    /** Returns a metric of a world without variants. Durations are in nanoseconds. */
    public double metric(String name) {
        return metric("", name);
    }

    public double metric(String variant, String name) {
        for (JsonNode candidate : variants) {
            JsonNode value = candidate.get("metrics").path(name);
            if (candidate.get("name").asText().equals(variant) && value.isNumber()) return value.asDouble();
        }
        throw new IllegalArgumentException("The variant '" + variant + "' has no value for " + name);
    }
}
