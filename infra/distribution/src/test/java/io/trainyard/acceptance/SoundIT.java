package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.system.sound.PlainWav;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A folder of clips, from the files to the answers. */
@Tag("long")
class SoundIT {
  private final TestCluster cluster = TestCluster.shared();

  @TempDir Path folder;

  /** Writes 15 whistles and 15 hisses of a second. */
  static Path writeClips(Path folder) throws IOException {
    for (int seed = 0; seed < 15; seed++) {
      for (String name : List.of("whistle", "hiss")) {
        write(Files.createDirectories(folder.resolve(name)).resolve(seed + ".wav"), seed, name);
      }
    }
    return folder;
  }

  /** A second of each sound. */
  private static Path write(Path file, int seed, String... sounds) throws IOException {
    Random random = new Random(seed);
    double pitch = 0.2 + 0.4 * random.nextDouble();
    float[] samples = new float[sounds.length * SoundPreparation.RATE];
    for (int i = 0; i < samples.length; i++) {
      boolean whistles = sounds[i / SoundPreparation.RATE].equals("whistle");
      samples[i] =
          (float) (0.05 * random.nextGaussian() + (whistles ? Math.sin(pitch * i) / 2 : 0));
    }
    return Files.write(file, PlainWav.of(samples));
  }

  @Test
  void theEncoderLearnsClipsAndLabelsEachWindowOfALongFile() throws IOException {
    RealWeights.assume(cluster, Encoder.WHISPER_TINY);
    Path clips = writeClips(folder.resolve("noises"));
    Path longer = write(folder.resolve("long.wav"), 99, "hiss", "whistle", "hiss");
    Path answers = folder.resolve("answers.csv");

    String trained = succeed("train", clips.toString(), "--name", "noises-whisper").out();
    succeed("predict", "noises-whisper", longer.toString(), "-o", answers.toString());

    assertThat(trained)
        .contains(
            "up to 1 s of sound", "Trainyard chose the pretrained encoder whisper-tiny", "Expect");
    assertThat(Files.readAllLines(answers).stream().skip(1))
        .satisfiesExactly(
            row -> assertThat(row).startsWith("long.wav,0,1,hiss,"),
            row -> assertThat(row).startsWith("long.wav,1,2,whistle,"),
            row -> assertThat(row).startsWith("long.wav,2,3,hiss,"));
  }

  @Test
  void withoutTheEncoderTheSpectrumStandsInAlsoAfterAnImport() throws IOException {
    String dataset = TinyDataset.CLIPS.storeIn(cluster, folder);
    String whistle = write(folder.resolve("a.wav"), 98, "whistle").toString();
    String hiss = write(folder.resolve("b.wav"), 97, "hiss").toString();
    String export = folder.resolve("export.zip").toString();

    String trained =
        succeed("train", "--dataset", dataset, "--encoder", "none", "--name", "spectrum").out();
    succeed("export", "spectrum", "--with-datasets", "-o", export);
    succeed("import", export);
    String answers = succeed("predict", "spectrum", whistle, hiss).out();

    assertThat(trained.replaceAll("\\s+", " ")).contains("spectrum instead of an encoder");
    assertThat(cluster.trainyard("train", "cnn", "--dataset", dataset).err())
        .contains("only an MLP learns");
    assertThat(answers).containsPattern("a.wav +whistle").containsPattern("b.wav +hiss");
  }

  private ShellCommand.Result succeed(String... arguments) {
    ShellCommand.Result result = cluster.trainyard(arguments);
    assertThat(result.exitCode()).as("%s%s", result.out(), result.err()).isZero();
    return result;
  }
}
