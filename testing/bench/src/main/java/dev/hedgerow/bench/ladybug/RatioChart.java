package dev.hedgerow.bench.ladybug;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** An SVG bar chart of the ratios on a logarithmic axis, from the best query to the worst. */
final class RatioChart {
    private static final int WIDTH = 860;
    private static final int TOP = 84;
    private static final int ROW = 18;

    /** The position of the ratio 1, and the pixels for a factor of ten. */
    private static final int AXIS = 420;

    private static final int DECADE = 110;
    private static final int DECADES = 2;

    private final StringBuilder svg = new StringBuilder();

    private RatioChart() {}

    static String of(String title, List<Measurement> measurements) {
        var chart = new RatioChart();
        int bottom = TOP + ROW * measurements.size();
        chart.add(
                """
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" font-family="sans-serif" font-size="12" fill="#1f2328">
                <rect width="100%%" height="100%%" fill="#fff"/>
                <text x="12" y="24" font-size="15" font-weight="bold">%s</text>
                <text x="12" y="44">CPU time of Hedgerow divided by that of LadybugDB, with 1 ms added to both. Geometric mean: %.2f</text>\
                """,
                WIDTH, bottom + 12, escaped(title), Measurement.mean(measurements));
        chart.axis(bottom);
        int y = TOP;
        for (Measurement each :
                measurements.stream()
                        .sorted(Comparator.comparingDouble(Measurement::ratio))
                        .toList()) {
            chart.bar(each, y);
            y += ROW;
        }
        return chart.svg.append("</svg>\n").toString();
    }

    private void axis(int bottom) {
        for (int power = -DECADES; power <= DECADES; power++) {
            int x = AXIS + power * DECADE;
            add(
                    "<path d=\"M%d %dV%d\" stroke=\"%s\"/>",
                    x, TOP - 4, bottom, power == 0 ? "#1f2328" : "#d0d7de");
            label(
                    x,
                    TOP - 10,
                    "middle",
                    String.format(
                            Locale.ROOT, "%." + Math.max(0, -power) + "f", Math.pow(10, power)));
        }
        label(WIDTH - 110, TOP - 10, "end", "Hedgerow ms");
        label(WIDTH - 12, TOP - 10, "end", "LadybugDB ms");
    }

    private void bar(Measurement each, int y) {
        double length = DECADE * Math.clamp(Math.log10(each.ratio()), -DECADES, DECADES);
        String failed = each.peerFailed() ? " (LadybugDB failed)" : " (Hedgerow failed)";
        label(12, y + 12, "start", each.name() + (each.note().isEmpty() ? "" : failed));
        add(
                "<rect x=\"%.1f\" y=\"%d\" width=\"%.1f\" height=\"12\" fill=\"%s\"/>",
                AXIS + Math.min(0, length),
                y + 2,
                Math.abs(length),
                length < 0 ? "#2f7d4f" : "#c2570c");
        label(WIDTH - 110, y + 12, "end", String.format(Locale.ROOT, "%,.1f", each.hedgerow()));
        label(WIDTH - 12, y + 12, "end", String.format(Locale.ROOT, "%,.1f", each.ladybug()));
    }

    private void label(int x, int y, String anchor, String text) {
        add("<text x=\"%d\" y=\"%d\" text-anchor=\"%s\">%s</text>", x, y, anchor, escaped(text));
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }

    @SuppressWarnings("AnnotateFormatMethod") // all formats are constants of this class
    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
