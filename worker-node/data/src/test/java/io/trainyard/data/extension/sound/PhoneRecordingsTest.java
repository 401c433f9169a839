package io.trainyard.data.extension.sound;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.data.extension.sound.file.Tones;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.system.converter.ConverterProgram;
import io.trainyard.system.sound.PlainWav;
import io.trainyard.system.sound.SoundNames;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Voice memos, and .mp4 files with and without video, as FFmpeg writes them. */
class PhoneRecordingsTest {
  private static final String VIDEO = "-f lavfi -i color=s=16x16:d=0.5 -c:v mpeg4 out.mp4";

  @TempDir Path folder;

  @Test
  void memosAndSoundOnlyFilesAreClipsButAVideoIsLeftOut() throws IOException {
    ClipFolder files = new ClipFolder(folder).clips(10, 0.5, i -> i + ".wav");
    files.file("a.qta", memo()).file("b.MP4", written("out.mp4")).file("c.mp4", written(VIDEO));
    StringBuilder labels = new StringBuilder("file,label\na.qta,cat\nb,dog\n");
    for (int i = 0; i < 10; i++) {
      labels.append(i).append(i % 2 == 0 ? ".wav,cat\n" : ".wav,dog\n");
    }

    try (ParsedDataset read =
        files.file("labels.csv", labels.toString().getBytes(ISO_8859_1)).read()) {
      assertThat(read.preparation()).isInstanceOf(SoundPreparation.class);
      assertThat(read.firstFaults()).isEmpty();
      assertThat(read.items()).isEqualTo(12);
      assertThat(read.warnings()).contains("1 file that is no clip was left out: c.mp4.");
    }
  }

  @Test
  void moreVideosThanPhotosMakeNoSounds() throws IOException {
    byte[] video = written(VIDEO);
    byte[] photo = written("-f lavfi -i color=s=16x16 -frames:v 1 out.png");
    ClipFolder files = new ClipFolder(folder);
    for (int i = 0; i < 24; i++) {
      files.file("class" + i % 2 + "/" + i + ".mp4", video);
    }
    assertThatThrownBy(files::read).hasMessageContaining("pictures");
    for (int i = 0; i < 12; i++) {
      files.file("class" + i % 2 + "/" + i + ".png", photo);
    }

    try (ParsedDataset read = files.read()) {
      assertThat(read.preparation()).isInstanceOf(PicturePreparation.class);
      assertThat(read.items()).isEqualTo(12);
    }
  }

  @Test
  void aDamagedFileIsAClipOrNot() throws IOException {
    byte[] whole = written("-movflags +faststart out.mp4");
    Random random = new Random(4);
    int clips = 0;
    for (int i = 0; i < 2000; i++) {
      byte[] file = Arrays.copyOf(whole, i % 5 == 0 ? 1 + random.nextInt(900) : whole.length);
      file[random.nextInt(Math.min(400, file.length))] = (byte) random.nextInt();
      clips += SoundNames.isClip("a.mp4", () -> new ByteArrayInputStream(file)) ? 1 : 0;
    }

    assertThat(clips).isBetween(1000, 1900);
  }

  /** Its second track is spatial sound, for which FFmpeg has no decoder. */
  private byte[] memo() throws IOException {
    byte[] file =
        written(
            "-map 0 -map 0 -c:a:0 aac -c:a:1 pcm_s16le -ac:a:1 4 -disposition:a:0 0 -disposition:a:1 default out.mov");
    String text = new String(file, ISO_8859_1);
    assertThat(text).contains("sowt");
    return text.replace("sowt", "apac").getBytes(ISO_8859_1);
  }

  private byte[] written(String options) throws IOException {
    List<ConverterProgram> ffmpeg =
        ConverterProgram.find(List.of("ffmpeg"), ConverterProgram.SEARCH_PATH);
    assumeFalse(ffmpeg.isEmpty(), "FFmpeg is not installed");
    Files.write(folder.resolve("in.wav"), PlainWav.of(Tones.of(440, 0.4)));
    List<String> arguments = List.of(("-nostdin -y -i in.wav " + options).split(" "));
    assertThat(ffmpeg.get(0).run(arguments, folder, Duration.ofMinutes(1))).isTrue();
    return Files.readAllBytes(folder.resolve(arguments.getLast()));
  }
}
