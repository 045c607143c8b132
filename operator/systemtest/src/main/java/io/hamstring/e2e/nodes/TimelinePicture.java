package io.hamstring.e2e.nodes;

import com.google.common.xml.XmlEscapers;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Draws a {@link Timeline} as SVG, with a row for each name. A bar's tooltip has its details. */
final class TimelinePicture {

  private static final int LABEL_WIDTH = 380;
  private static final int CHART_WIDTH = 1100;
  private static final int MARGIN = 20;
  private static final int ROW_HEIGHT = 18;

  private final StringBuilder rows = new StringBuilder();
  private final double seconds;
  private int top = 2 * ROW_HEIGHT;

  private TimelinePicture(double seconds) {
    this.seconds = seconds;
  }

  static String of(Timeline timeline, double seconds) {
    var picture = new TimelinePicture(seconds);
    picture.addSection("Faults", timeline.faults(), "#56657a");
    picture.addSection("Stalls", timeline.stalls(), "#c62828");
    picture.addSection("Conditions", timeline.conditions(), "#d98200");
    return format(
        """
        <svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" font-family="sans-serif" font-size="12">
        <rect width="100%%" height="100%%" fill="white"/>
        %s%s</svg>
        """,
        LABEL_WIDTH + CHART_WIDTH + MARGIN, picture.top, picture.minutes(), picture.rows);
  }

  private void addSection(String title, List<Span> spans, String colour) {
    rows.append(format("<text x=\"4\" y=\"%d\" font-weight=\"bold\">%s</text>\n", top, title));
    top += ROW_HEIGHT;
    spans.stream()
        .collect(Collectors.groupingBy(Span::name, TreeMap::new, Collectors.toList()))
        .forEach((name, bars) -> addRow(name, bars, colour));
  }

  private void addRow(String name, List<Span> bars, String colour) {
    rows.append(format("<text x=\"16\" y=\"%d\">%s</text>\n", top, escape(name)));
    for (var bar : bars) {
      rows.append(
          format(
              "<rect x=\"%.1f\" y=\"%d\" width=\"%.1f\" height=\"12\" fill=\"%s\"><title>%s</title></rect>\n",
              x(bar.from()),
              top - 10,
              Math.max(2, x(bar.to()) - x(bar.from())),
              colour,
              escape(Timeline.describe(bar))));
    }
    top += ROW_HEIGHT;
  }

  private String minutes() {
    var lines = new StringBuilder();
    for (int minute = 0; minute * 60 <= seconds; minute++) {
      lines.append(
          format(
              "<path d=\"M%1$.1f 18V%2$d\" stroke=\"#ddd\"/><text x=\"%1$.1f\" y=\"14\" text-anchor=\"middle\">%3$d min</text>\n",
              x(minute * 60), top, minute));
    }
    return lines.toString();
  }

  private double x(double at) {
    return LABEL_WIDTH + at / seconds * CHART_WIDTH;
  }

  private static String escape(String text) {
    return XmlEscapers.xmlContentEscaper().escape(text);
  }

  private static String format(String pattern, Object... values) {
    return String.format(Locale.ROOT, pattern, values);
  }
}
