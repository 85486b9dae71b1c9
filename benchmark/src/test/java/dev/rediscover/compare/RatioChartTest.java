package dev.rediscover.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.StringReader;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class RatioChartTest {
  private static final Row COST = Row.of(Topic.SCRIPTS, "a < b & c", "µs", "cost");
  private static final Row RATE = Row.of(Topic.SCRIPTS, "rate", Row.PER_SECOND, "rate");

  @Test
  void axis_isLogarithmic() throws Exception {
    List<Double> x = positions(medians(exactly(COST, 0.25), exactly(COST, 1), exactly(COST, 4)));

    assertThat(x.get(2) - x.get(1)).isPositive().isCloseTo(x.get(1) - x.get(0), within(0.2));
  }

  @Test
  void color_followsTheRowsDirection_andTheRange() throws Exception {
    List<Element> dots =
        medians(
            exactly(COST, 0.5),
            exactly(COST, 2),
            exactly(RATE, 2),
            exactly(RATE, 0.5),
            SampleReport.result(COST, 0.9, 2, 3));

    assertThat(dots.stream().map(dot -> dot.getAttribute("fill")))
        .containsExactly(
            RatioChart.AHEAD,
            RatioChart.BEHIND,
            RatioChart.AHEAD,
            RatioChart.BEHIND,
            RatioChart.TIE);
  }

  @Test
  void extremeRatios_stayOnTheAxis() throws Exception {
    List<Element> dots = medians(exactly(COST, 0), exactly(COST, -1), exactly(COST, 1e6));

    assertThat(positions(dots)).containsExactly(340.0, 340.0, 690.0);
  }

  @Test
  void rowWithoutAPeer_isLeftOut() throws Exception {
    assertThat(medians(exactly(COST, 2), exactly(COST.withoutPeer(), 2))).hasSize(1);
  }

  @Test
  void longLabel_continuesOnASecondLine() {
    assertThat(RatioChart.svg(SampleReport.complete(false)))
        .contains("over 500 keys,<", ">requests 8,000", ">CPU per GET, pipelined<");
  }

  private static Row.Result exactly(Row row, double ratio) {
    return SampleReport.result(row, ratio, ratio, ratio);
  }

  private static List<Double> positions(List<Element> dots) {
    return dots.stream().map(dot -> Double.valueOf(dot.getAttribute("cx"))).toList();
  }

  /// Parses the chart, which fails unless it is well-formed, and returns each row's dot.
  private static List<Element> medians(Row.Result... results) throws Exception {
    String svg = RatioChart.svg(new ReportText("", "", false, List.of(results)));
    NodeList circles =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(new InputSource(new StringReader(svg)))
            .getElementsByTagName("circle");
    return IntStream.range(0, circles.getLength())
        .mapToObj(i -> (Element) circles.item(i))
        .filter(circle -> circle.getAttribute("class").equals("median"))
        .toList();
  }
}
