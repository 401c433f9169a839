package io.trainyard.data.extension.sound;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.extension.sound.file.Tones;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.system.sound.PlainWav;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SoundFolderReaderTest {
  private static final List<String> PERSONS = List.of("ann", "bob", "cem", "dai");

  @TempDir Path folder;

  private ClipFolder twoClasses() {
    return new ClipFolder(folder).clips(20, 0.5, i -> (i % 2 == 0 ? "cat/" : "dog/") + i + ".wav");
  }

  @Test
  void padsClipsToTheLongestUsualOneAndLeavesNoFiles() throws IOException {
    ClipFolder files = twoClasses().clip("dog/long.WAV", Tones.of(440, 0.75));
    files.file("README.txt", new byte[] {'a'}).file("LICENSE.txt", new byte[] {'b'});

    try (ParsedDataset read = files.read()) {
      assertThat(read.preparation()).isEqualTo(new SoundPreparation(12_800, null, null));
      assertThat(read.balance().names()).containsExactly("cat", "dog");
      assertThat(read.warnings()).contains(ImportNote.FILES_NO_CLIPS.sentence(2, "README.txt"));
      ByteBuffer item = ByteBuffer.allocate(read.training().itemBytes());
      read.training().read(20, item);
      float[] samples = new float[12_800];
      item.flip().asFloatBuffer().get(samples);
      assertThat(samples)
          .containsExactly(Arrays.copyOf(Tones.of(440, 0.75), 12_800), within(1e-4f));
    }
    assertThat(folder.toFile().list()).containsExactly("clips.zip");
  }

  @Test
  void cutsALongClipWithoutItsPauseAndRestAndKeepsThePiecesTogether() throws IOException {
    float[] samples = Tones.of(441.3, 2.1);
    Arrays.fill(samples, 8000, 16_000, 0);

    try (ParsedDataset read = twoClasses().clip("dog/long.wav", samples).read()) {
      assertThat(read.items()).isEqualTo(23);
      assertThat(read.arrangement().groups().orElseThrow().read()).endsWith(19, 20, 20, 20);
      assertThat(read.warnings()).contains(ImportNote.CLIPS_IN_PIECES.sentence(1, 21, "0.5"));
    }
  }

  @Test
  void learnsOneLongRecordingForEachClassWithAWarning() throws IOException {
    ClipFolder files = new ClipFolder(folder).clip("a/1.wav", Tones.of(300.013, 40));

    try (ParsedDataset read = files.clip("b/1.wav", Tones.of(500.017, 40)).read()) {
      assertThat(read.items()).isEqualTo(8);
      assertThat(read.arrangement().splits().size(Split.TEST)).isPositive();
      assertThat(read.warnings()).contains(ImportNote.PIECES_APART.sentence(3, "a/1.wav"));
    }
  }

  /** In the patterns, 1 is the class, 2 a person, 3 the take, and 4 the person's number. */
  @ParameterizedTest
  @CsvSource({
    "%1$d/%2$s/%3$d.wav, true",
    "all/%1$d/%4$d/%3$d.wav, true",
    "%1$d/%2$s_nohash_%3$d.wav, true",
    "%1$d/%1$d_%2$s_%3$d.wav, true",
    "%1$d_%2$s_%3$d.wav, true",
    "%1$d/take%4$d/%3$d.wav, false",
    "%1$d/take%4$d_%3$d.wav, false",
    "%1$d/%4$d_%3$d.wav, false",
    "%1$d/%2$s%1$d_%3$d.wav, false",
    "%1$d/%2$s_x%3$dx.wav, false"
  })
  void keepsSpeakersTogetherWhereThePathsNameThem(String pattern, boolean named)
      throws IOException {
    ClipFolder files =
        new ClipFolder(folder)
            .clips(24, 0.1, i -> pattern.formatted(i / 12, PERSONS.get(i % 4), i / 4 % 3, i % 4));

    try (ParsedDataset read = files.read()) {
      assertThat(read.balance().names()).containsExactly("0", "1");
      assertThat(read.arrangement().groups().isPresent()).isEqualTo(named);
      if (named) {
        assertThat(read.arrangement().groups().orElseThrow().read())
            .isEqualTo(IntStream.range(0, 24).map(i -> i % 4).toArray());
        assertThat(read.warnings())
            .anyMatch(note -> note.startsWith("The paths name 4"))
            .noneMatch(note -> note.contains("deeper"));
      }
    }
  }

  @Test
  void saysThatAGivenTestSetHasKnownSpeakers() throws IOException {
    ClipFolder files = new ClipFolder(folder);
    files.clips(
        24,
        0.1,
        i ->
            (i < 16 ? "train/" : "test/")
                + i / 4 % 2
                + "/"
                + PERSONS.get(i % 4)
                + "_"
                + i
                + ".wav");

    try (ParsedDataset read = files.read()) {
      assertThat(read.warnings()).contains(ImportNote.SPEAKERS_TESTED.sentence(8, 8));
    }
  }

  @Test
  void takesNumbersFromATableAndNamesTheClipThatItLacks() throws IOException {
    String rows =
        IntStream.range(0, 30)
            .mapToObj(i -> i + ".wav," + (i + 0.5))
            .collect(Collectors.joining("\n"));
    ClipFolder files = new ClipFolder(folder).clips(31, 0.1, i -> "audio/" + i + ".wav");

    try (ParsedDataset read =
        files.file("labels.csv", ("file,size\n" + rows).getBytes(UTF_8)).read()) {
      assertThat(NumberLabel.of(read.preparation())).isNotNull();
      assertThat(read.training().labelValues(3)).containsExactly(3.5);
      assertThat(read.warnings()).contains(ImportNote.CLIP_WITHOUT_CLASS.sentence("audio/30.wav"));
    }
  }

  @Test
  void namesFaultyAndSilentAndTruncatedClips() throws IOException {
    ClipFolder files = twoClasses().clip("cat/click.wav", Tones.of(440, 0.02));
    files.file("cat/empty.wav", new byte[0]).clip("cat/quiet.wav", new float[4000]);
    files.file("cat/half.wav", Arrays.copyOf(PlainWav.of(Tones.of(999, 1)), 8000));

    try (ParsedDataset read = files.read()) {
      assertThat(read.items()).isEqualTo(22);
      assertThat(read.firstFaults().stream().map(DatasetFault::words))
          .containsExactly(
              "cat/click.wav is shorter than 50 ms",
              "cat/empty.wav is no sound file of a known format");
      assertThat(read.warnings())
          .contains(
              ImportNote.CLIPS_SILENT.sentence(1, 22, "cat/quiet.wav"),
              ImportNote.CLIPS_CUT_OFF.sentence(1, 22, "cat/half.wav"));
    }
  }

  @Test
  void refusesAnArchiveThatUnpacksToTooMuchAndLeavesNoFiles() {
    assertThatThrownBy(() -> twoClasses().read(UploadOptions.NONE, 100_000).close())
        .hasMessageContaining("exceed the limit");
    assertThat(folder.toFile().list()).containsExactly("clips.zip");
  }

  @Test
  void readsTextsBesideTheClipsAsReleasedVersionsDid() throws IOException {
    ClipFolder files = twoClasses();
    for (int i = 0; i < 10; i++) {
      files.file((i % 2 == 0 ? "cat/" : "dog/") + i + ".txt", ("the word " + i).getBytes(UTF_8));
    }

    try (ParsedDataset read = files.read()) {
      assertThat(read.preparation()).isNotInstanceOf(SoundPreparation.class);
      assertThat(read.items()).isEqualTo(10);
    }
  }

  @Test
  void aStrayClipDoesNotHideWhatIsWrongWithTexts() {
    ClipFolder files = new ClipFolder(folder).clips(1, 0.2, i -> "intro.wav");
    for (int i = 0; i < 4; i++) {
      files.file(i % 2 + "/" + i + ".txt", ("a text " + i).getBytes(UTF_8));
    }

    assertThatThrownBy(files::read).hasMessageContaining("items").message().doesNotContain("clip");
  }

  @Test
  void takesTagsFromATable() throws IOException {
    String rows =
        IntStream.range(0, 12)
            .mapToObj(i -> i + ".wav," + List.of("rain|wind", "wind", "").get(i % 3))
            .collect(Collectors.joining("\n"));
    ClipFolder files = new ClipFolder(folder).clips(12, 0.1, i -> i + ".wav");
    files.file("labels.csv", ("file,heard\n" + rows).getBytes(UTF_8));

    try (ParsedDataset read = files.read(UploadOptions.of(Map.of("predict", "tags")), 1 << 20)) {
      assertThat(TagLabel.of(read.preparation())).isNotNull();
      assertThat(read.balance().names()).containsExactly("rain", "wind");
      assertThat(read.training().labelValues(1)).containsExactly(0, 1);
    }
  }

  @Test
  void separatesSpeakersOnRequest() throws IOException {
    ClipFolder files =
        new ClipFolder(folder)
            .clips(24, 0.1, i -> i / 12 + "/" + PERSONS.get(i % 4) + "/" + i + ".wav");

    try (ParsedDataset read = files.read(UploadOptions.of(Map.of("group", "none")), 1 << 20)) {
      assertThat(read.arrangement().groups()).isEmpty();
      assertThat(read.warnings()).containsExactly(ImportNote.DEEPER_CLIPS.sentence("0/ann", 2));
    }
  }

  @Test
  void oneLongerClipInAHundredDoesNotWidenTheWindow() {
    assertThat(ClipWindows.choose(IntStream.range(0, 100).map(i -> i == 0 ? 112_000 : 80_000)))
        .isEqualTo(80_000);
  }
}
