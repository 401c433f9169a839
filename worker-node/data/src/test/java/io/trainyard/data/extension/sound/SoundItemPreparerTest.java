package io.trainyard.data.extension.sound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.HeardClip;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.data.extension.sound.file.Tones;
import io.trainyard.data.kind.Item;
import io.trainyard.data.kind.ItemSink;
import io.trainyard.data.kind.PreparedItem;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.system.sound.PlainWav;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SoundItemPreparerTest {
  @TempDir Path folder;

  private final SoundItemPreparer preparer =
      new SoundItemPreparer(new SoundPreparation(16_000, null, null));

  private PreparedItem prepare(float[] samples) {
    return preparer.prepare(Item.Picture.of(PlainWav.of(samples), Invert.AUTO, Fit.AUTO));
  }

  @Test
  void judgesALongClipByItsLoudestWindowWhichMayBeTheLast() {
    float[] samples = new float[40_000];
    Arrays.fill(samples, 36_000, 40_000, 0.5f);

    PreparedItem item = prepare(samples);

    assertThat(item.content().numbers()).isEqualTo(Arrays.copyOfRange(samples, 24_000, 40_000));
    assertThat(item.notes()).containsExactly(ImportNote.LOUDEST_WINDOW.sentence("1.5", "2.5"));
  }

  @Test
  void returnsWhatItHearsAndWhetherThereIsMore() {
    byte[] clip = PlainWav.of(Tones.of(440, 0.5));

    assertThat(preparer.heard(clip))
        .isEqualTo(new HeardClip(Base64.getEncoder().encodeToString(clip), false, List.of()));
    assertThat(preparer.heard(PlainWav.of(Tones.of(440, 2))).longer()).isTrue();
  }

  @Test
  void notesSilenceAndRefusesAClick() {
    assertThat(prepare(new float[8000]).notes()).containsExactly("The clip is silent.");
    assertThatThrownBy(() -> prepare(Tones.of(440, 0.02)))
        .hasMessage("The clip is shorter than 50 ms.")
        .extracting("problem.codedReason.values")
        .isEqualTo(List.of("is shorter than 50 ms"));
  }

  @Test
  void padsSamplesAndRefusesThoseOfAnotherScale() {
    float[] item =
        preparer.prepare(new Item.Values(Collections.nCopies(2000, 0.25), 0)).content().numbers();

    assertThat(item).hasSize(16_000).startsWith(0.25f).endsWith(0f);
    for (Object wrong : List.of(1200, "loud", Double.NaN)) {
      assertThatThrownBy(
              () -> preparer.prepare(new Item.Values(Collections.nCopies(2000, wrong), 0)))
          .hasMessageContaining("samples from -1 to 1");
    }
  }

  @Test
  void answersEachWindowOfAFile() throws IOException {
    Path file = Files.write(folder.resolve("upload"), PlainWav.of(Tones.of(440, 2.5)));

    assertThat(read(DatasetFile.of(file, "day")))
        .containsExactly("file from to", "day 0 1", "day 1 2", "day 1.5 2.5");
    assertThat(preparer.notes()).containsExactly(ImportNote.SOUND_WINDOWS.sentence("1"));
  }

  @Test
  void takesTheLabelsOfAnArchiveFromItsFoldersAndGoesOnAfterAFault() throws IOException {
    ClipFolder files = new ClipFolder(folder).file("cat/bad.mp3", new byte[9]);
    files.clip("dog/1.wav", Tones.of(440, 1.05)).file("README", new byte[9]);

    assertThat(read(files.zip()))
        .containsExactly(
            "file from to label",
            "The clip is no sound file of a known format.",
            "dog/1.wav 0 1 dog");
  }

  @Test
  void refusesAnArchiveOfFarMoreSoundThanItsSizeExplains() throws IOException {
    SoundItemPreparer strict =
        new SoundItemPreparer(new SoundPreparation(16_000, null, null), Duration.ZERO);
    Lines lines = new Lines(new ArrayList<>());

    strict.read(
        new ClipFolder(folder).clip("1.wav", Tones.of(441.3, 30)).zip(), folder, List.of(), lines);
    assertThat(lines.all()).hasSize(31);

    DatasetFile silence = new ClipFolder(folder).clip("1.wav", new float[30 * 16_000]).zip();
    assertThatThrownBy(() -> strict.read(silence, folder, List.of(), lines))
        .hasMessageContaining("far more sound");
  }

  private List<String> read(DatasetFile file) throws IOException {
    Lines lines = new Lines(new ArrayList<>());
    preparer.read(file, folder, List.of("cat", "dog"), lines);
    return lines.all();
  }

  private record Lines(List<String> all) implements ItemSink {
    @Override
    public void begin(List<String> columns, @Nullable LabelColumn label) {
      all.add(String.join(" ", columns));
    }

    @Override
    public void add(String name, List<String> cells, PendingItem item) throws IOException {
      try {
        item.prepare();
        all.add(String.join(" ", cells));
      } catch (TrainyardException e) {
        all.add(e.problem().detail());
      }
    }

    @Override
    public void addIndependent(String name, List<String> cells, long bytes, IndependentItem item)
        throws IOException {
      add(name, cells, item.start());
    }

    @Override
    public void flush() {}
  }
}
