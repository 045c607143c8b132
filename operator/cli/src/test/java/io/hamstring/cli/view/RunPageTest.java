package io.hamstring.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.cli.view.RunPage.Period;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xml.sax.InputSource;

class RunPageTest {

  private static final TopicPartition PARTITION = new TopicPartition("in", 3);

  @TempDir private Path folder;

  @Test
  void pageIsSelfContainedAndItsChartsAreWellFormed() throws Exception {
    var page = new RunPage();
    for (int second = 0; second < 70; second++) {
      page.add("detector", PARTITION, second < 30 ? "a<1>" : "b", second);
    }
    page.addEvent("detector", 29.5, "SIGKILL");
    var file = folder.resolve("page.html");

    page.write(file, "Pipeline dns", List.of("detector", "other"), List.of("1 < 2"));

    var html = Files.readString(file);
    assertThat(html)
        .contains("<h1>Pipeline dns</h1>", "a&lt;1&gt;", "partition 3", "SIGKILL", "1 &lt; 2")
        .contains("prefers-color-scheme: dark", "@media print")
        .doesNotContain("http://", "https://", "src=", "<script", "other");
    var end = html.indexOf("</figure>") + "</figure>".length();
    var chart = html.substring(html.indexOf("<figure>"), end);
    DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(new InputSource(new StringReader(chart)));
  }

  @Test
  void aPeriodEndsWithAnotherWorkerOrASilence() {
    var page = new RunPage();

    page.add("detector", PARTITION, "a", 1);
    page.add("detector", PARTITION, "a", 2);
    page.add("detector", PARTITION, "b", 3);
    page.add("detector", PARTITION, "b", 9);

    assertThat(page.periods("detector", PARTITION))
        .containsExactly(new Period("a", 1, 2), new Period("b", 3, 3), new Period("b", 9, 9));
  }

  @Test
  void theTimeWithoutAPollIsUnknownAndOnlyAPolledGapIsAnOutage() throws Exception {
    var page = new RunPage();
    for (int second : new int[] {0, 1, 6, 7, 8, 9, 10}) {
      page.addPoll("detector", second);
      if (second < 7 || second == 10) {
        page.add("detector", PARTITION, "a", second);
      }
    }
    var file = folder.resolve("page.html");

    page.write(file, "Pipeline dns", List.of("detector"), List.of());

    assertThat(file)
        .content()
        .containsOnlyOnce("class=\"unknown\"")
        .contains("class=\"unknown\" style=\"left:10.00%;width:50.00%\"", "Stripes");
  }

  @Test
  void runWithoutAResultOrWithAFailureDoesNotLookClean() throws Exception {
    var page = new RunPage();
    var file = folder.resolve("page.html");

    page.write(file, "Pipeline dns", List.of(), List.of());
    assertThat(file).content().contains("This run has no result");

    page.setFailure("bad <b>", List.of("3 in a-0"));
    page.write(file, "Pipeline dns", List.of(), List.of());
    assertThat(file)
        .content()
        .containsSubsequence("The run failed", "bad &lt;b&gt;", "3 in a-0", "Each row")
        .doesNotContain("no result");
  }
}
