package outage.support;

import static org.assertj.core.api.Assertions.assertThat;
import static outage.support.Program.unchecked;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the {@code real} strings of the built-in experiments, so that a test runs the text that a learner copies.
 * Each name must be a literal, because tests/real_servers/sources looks for these calls to find the untested strings.
 */
public final class RealStrings {
    private static final Path EXPERIMENTS = Path.of("../../lessons/experiments");
    private static final Pattern CONTROL = Pattern.compile("^\\s*control\\s+(\\S+)");
    private static final Pattern VALUE =
        Pattern.compile("^\\s*value\\s+(\\S+).*?\\sreal=(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(\\S+))");

    private RealStrings() {
    }

    /** Returns the string of one value, such as {@code queue.lab ack=none}. */
    public static String read(String name) {
        String[] settingAndValue = name.split("=");
        Map<String, String> strings = readAll(settingAndValue[0]);
        assertThat(strings).as(name).containsKey(settingAndValue[1]);
        return strings.get(settingAndValue[1]);
    }

    /** Returns the strings of a setting, such as {@code queue.lab ack}, by the names of their values. */
    public static Map<String, String> readAll(String name) {
        String[] fileAndSetting = name.split(" ");
        Map<String, String> strings = new LinkedHashMap<>();
        boolean selected = false;
        for (String line : unchecked(() -> Files.readAllLines(EXPERIMENTS.resolve(fileAndSetting[0])))) {
            Matcher control = CONTROL.matcher(line);
            if (control.find()) selected = control.group(1).equals(fileAndSetting[1]);
            Matcher value = VALUE.matcher(line);
            if (selected && value.find()) {
                String quoted = value.group(2);
                strings.put(value.group(1), quoted == null ? value.group(3) : quoted.replaceAll("\\\\(.)", "$1"));
            }
        }
        assertThat(strings).as(name).isNotEmpty();
        return strings;
    }
}
