package outage.support;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.springframework.util.StringUtils.capitalize;
import static outage.support.Program.unchecked;

import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;

/** Collects the figures that {@code ./check spring} prints side by side. The tests assert that they agree. */
public final class Comparison {
    private static final Path FILE = Path.of("target", Boot.isVersion4() ? "boot4" : "boot3", "comparison.tsv");

    private Comparison() {
    }

    /** Records one figure. Its name says which version ran, and includes the unit unless the figure is a count. */
    public static synchronized void record(int lesson, String figure, double real, double lab) {
        String row = lesson + "\t" + capitalize(figure) + "\t" + format(real) + "\t" + format(lab) + "\n";
        unchecked(() -> Files.writeString(FILE, row, CREATE, APPEND));
    }

    private static String format(double value) {
        if (value >= 100) return Long.toString(Math.round(value));
        return new BigDecimal(value).round(new MathContext(3)).stripTrailingZeros().toPlainString();
    }
}
