package io.trainyard.node.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptMedia;
import io.trainyard.store.table.MediaTable;
import io.trainyard.store.table.StoredMedia;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MediaFilterTest {
  private final List<String> notices = new ArrayList<>();

  private Optional<ScriptMedia> admit(List<MediaTable.Entry> stored, ScriptMedia item) {
    return new MediaFilter(stored)
        .admit(new StoredMedia(1, 0, item), notices::add)
        .map(StoredMedia::item);
  }

  private static MediaTable.Entry entry(String name, int bytes) {
    return new MediaTable.Entry(name, 0, 1, ScriptMedia.Kind.TEXT, bytes);
  }

  @Test
  void faultyItemsAreLeftOutWithANotice() {
    List<ScriptMedia> faulty =
        List.of(
            new ScriptMedia.Picture("p", 0, 0, new byte[] {'<', 's', 'v', 'g'}, null),
            new ScriptMedia.Text("two\nlines", 0, 0, ""),
            new ScriptMedia.Histogram("h", 0, 0, List.of(0.0, Double.NaN), List.of(1.0)));

    assertThat(faulty).allSatisfy(item -> assertThat(admit(List.of(), item)).isEmpty());
    assertThat(String.join(" ", notices)).containsSubsequence("PNG", "printable", "NaN");
  }

  @Test
  void whatTheRunHasStoredCountsTowardsItsLimits() {
    ScriptMedia text = new ScriptMedia.Text("t", 0, 0, "x");
    List<List<MediaTable.Entry>> full =
        List.of(
            List.of(entry("a", (int) ScriptLimits.MAX_MEDIA_BYTES)),
            Collections.nCopies(ScriptLimits.MAX_MEDIA, entry("a", 1)),
            IntStream.range(0, ScriptLimits.MAX_NAMES).mapToObj(i -> entry("a" + i, 1)).toList(),
            Collections.nCopies(ScriptLimits.MAX_MEDIA_PER_STEP, entry("t", 1)));

    assertThat(full).allSatisfy(stored -> assertThat(admit(stored, text)).isEmpty());
    assertThat(String.join(" ", notices))
        .containsSubsequence("500 MB", "500 MB", "500 names", "at one step");
  }

  @Test
  void aLongTextIsShortened() {
    assertThat(admit(List.of(), new ScriptMedia.Text("t", 0, 0, "x".repeat(30_000))))
        .contains(new ScriptMedia.Text("t", 0, 0, "x".repeat(19_999) + "…"));
  }

  @Test
  void theBinsOfAFineHistogramAreJoined() {
    List<Double> edges = IntStream.rangeClosed(0, 1_025).asDoubleStream().boxed().toList();
    ScriptMedia fine = new ScriptMedia.Histogram("h", 0, 0, edges, Collections.nCopies(1_025, 1.0));

    var joined = (ScriptMedia.Histogram) admit(List.of(), fine).orElseThrow();

    assertThat(joined.edges()).startsWith(0.0, 3.0).endsWith(1_023.0, 1_025.0);
    assertThat(joined.counts()).hasSize(342).startsWith(3.0).endsWith(2.0);
  }
}
