package io.trainyard.system.script.events;

import static io.trainyard.system.script.events.SampleEvents.event;
import static io.trainyard.system.script.events.SampleEvents.hyperparameter;
import static io.trainyard.system.script.events.SampleEvents.message;
import static io.trainyard.system.script.events.SampleEvents.packed;
import static io.trainyard.system.script.events.SampleEvents.plugin;
import static io.trainyard.system.script.events.SampleEvents.scalar;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.trainyard.contract.script.ScriptMedia;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventDecoderTest {
  private static final long AT = 1_700_000_000_000L;

  private final SampleEvents.Found found = new SampleEvents.Found();
  private final EventDecoder decoder = new EventDecoder(found.listener());

  @ParameterizedTest
  @CsvSource({
    "'', train/loss, train/loss",
    "Loss_train, Loss, Loss/train",
    "Acc_top 1_val, Acc/top 1, Acc/top 1/val",
    "Acc/top 1/val, Acc/top_1, Acc/top_1/val",
    "val, loss, val/loss",
    "lossless, loss, lossless/loss"
  })
  void aNameFollowsFromFolderAndTag(String folder, String tag, String name) throws IOException {
    decoder.decode(folder, scalar(tag, 3, 0.1f));

    assertThat(found.values).containsExactly(name + "@3=0.1");
  }

  @Test
  void hyperparametersAreSettingsAndTheirResultsSpoilNoCurve() throws IOException {
    decoder.decode("", scalar("loss", 0, 2));
    decoder.decode("17.5", hyperparameter("batch", 2, 320.0));
    decoder.decode("17.5", hyperparameter("rate", 2, 1e-5));
    decoder.decode("17.5", hyperparameter("optimizer", 3, "sgd"));
    decoder.decode("17.5", hyperparameter("norm", 4, 0));
    decoder.decode("17.5", scalar("loss", 0, 1));
    decoder.decode("17.5", scalar("accuracy", 0, 0));

    assertThat(found.settings)
        .containsExactly(
            entry("batch", "320"),
            entry("rate", "0.00001"),
            entry("optimizer", "sgd"),
            entry("norm", "false"));
    assertThat(found.values).containsExactly("loss@0=2.0", "hparam/loss@0=1.0", "accuracy@0=0.0");
  }

  @Test
  void onlyThePlaceholderOfLightningIsDropped() throws IOException {
    decoder.decode("", scalar("hp_metric", 0, -1));
    decoder.decode("", scalar("hp_metric", 9, 0.5f));

    assertThat(found.values).containsExactly("hp_metric@9=0.5");
  }

  @Test
  void aTensorKeepsThePluginOfItsFirstEvent() throws IOException {
    decoder.decode("", event(1, 1, "loss", 9, plugin("scalars"), 8, message(1, 1, 5, 0.3f)));
    decoder.decode("", event(2, 1, "loss", 8, message(1, 2, 4, packed(0.25))));

    assertThat(found.values).containsExactly("loss@1=0.3", "loss@2=0.25");
  }

  @Test
  void aTableOfTextsHasALineForEachRow() throws IOException {
    byte[] shape = message(2, message(1, 2), 2, message(1, 2));
    byte[] table = message(1, 7, 2, shape, 8, "<b>", 8, "ü", 8, "c", 8, "d");

    decoder.decode("", event(4, 1, "notes/text_summary", 9, plugin("text"), 8, table));

    assertThat(found.media).containsExactly(new ScriptMedia.Text("notes", 4, AT, "<b>\tü\nc\td"));
  }

  @Test
  void picturesComeAloneOrInATensorAfterTheirSize() throws IOException {
    decoder.decode("", event(0, 1, "one", 4, message(1, 28, 2, 28, 4, "A")));
    byte[] tensor = message(1, 7, 8, "28", 8, "28", 8, "B", 8, "C");
    decoder.decode("", event(0, 1, "two", 9, plugin("images"), 8, tensor));

    assertThat(found.media)
        .map(it -> it.name() + (char) ((ScriptMedia.Picture) it).data()[0])
        .containsExactly("oneA", "twoB", "twoC");
  }

  @Test
  void bothFormsOfAHistogramReachFromMinimumToMaximum() throws IOException {
    byte[] limits = packed(-5, 0, 1e-12, Double.MAX_VALUE);
    decoder.decode(
        "", event(0, 1, "w", 5, message(1, -1.0, 2, 2.0, 6, limits, 7, packed(0, 3, 1, 3))));
    byte[] rows = message(1, 2, 4, packed(-1, 0, 3, 0, 2, 4));
    decoder.decode("", event(0, 1, "w", 9, plugin("histograms"), 8, rows));

    var expected =
        new ScriptMedia.Histogram("w", 0, AT, List.of(-1.0, 0.0, 2.0), List.of(3.0, 4.0));
    assertThat(found.media).containsExactly(expected, expected);
  }

  @Test
  void eachKindThatIsNotKeptGetsOneNotice() throws IOException {
    decoder.decode("", event(0, 1, "a", 6, message()));
    decoder.decode("", event(0, 1, "b", 9, plugin("audio"), 8, message()));
    decoder.decode("", message(4, "graph"));

    assertThat(found.notices)
        .satisfiesExactly(
            first -> assertThat(first).contains("\"audio\""),
            second -> assertThat(second).contains("\"graphs\""));
  }

  @Test
  void changedBytesNeverThrowAndNeverStopTheDecoder() throws IOException {
    List<byte[]> samples =
        List.of(
            scalar("loss", 1, 1),
            hyperparameter("rate", 2, 0.1),
            event(0, 1, "w", 5, message(1, 0.0, 2, 2.0, 6, packed(1, 2), 7, packed(3, 4))),
            event(0, 1, "h", 9, plugin("histograms"), 8, message(1, 2, 4, packed(0, 1, 2))),
            event(0, 1, "t", 9, plugin("text"), 8, message(2, message(2, message(1, 1)), 8, "a")));
    Random random = new Random(7);
    for (int i = 0; i < 20_000; i++) {
      byte[] event = samples.get(i % samples.size()).clone();
      random.ints(1 + i % 3, 0, event.length).forEach(at -> event[at] = (byte) random.nextInt());
      decoder.decode("", event);
    }

    decoder.decode("", scalar("after", 1, 2));

    assertThat(found.values).endsWith("after@1=2.0");
    assertThat(found.notices).hasSizeBetween(1, 20).doesNotHaveDuplicates();
  }
}
