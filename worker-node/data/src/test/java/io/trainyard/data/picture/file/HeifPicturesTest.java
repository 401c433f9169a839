package io.trainyard.data.picture.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.picture.PictureArchiveBuilder;
import io.trainyard.data.picture.PictureFolderReader;
import io.trainyard.data.picture.file.PictureDecoder.Header;
import io.trainyard.data.picture.file.PictureDecoder.HeaderCheck;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import io.trainyard.system.converter.ConverterProgram;
import io.trainyard.system.converter.HeifConverter;
import io.trainyard.system.converter.HeifFile;
import io.trainyard.system.converter.InstallCommand;
import java.awt.Color;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeifPicturesTest {
  private static final PicturePreparation PAD = PicturePreparation.of(Fit.PAD);

  @TempDir Path folder;

  /** The colours are those of the upper left, upper right, lower left and lower right quarter. */
  @ParameterizedTest
  @CsvSource({
    "plain, 45, 27, RBBB",
    "orientation2, 45, 27, BRBB",
    "orientation3, 45, 27, BBBR",
    "orientation6, 27, 45, BRBB",
    "orientation7, 27, 45, BBBR",
    "alpha, 45, 27, RWWW",
    "orientation6 with a tone map, 27, 45, BRBB",
    "alpha with a tone map, 45, 27, RWWW",
    "secondOfTwo, 45, 27, RBBB",
    "tenBits, 45, 27, RBBB",
    "tiles, 360, 216, RBBB",
    "turnedAvif, 27, 45, BRBB"
  })
  void eachInstalledProgramGivesTheUprightMainPicture(
      String name, int width, int height, String colours) throws Exception {
    byte[] plain = sample(name.replace(" with a tone map", ""));
    byte[] file = name.endsWith("tone map") ? ToneMappedHeif.of(plain) : plain;
    assertThat(PictureDecoder.readHeader(file)).isEqualTo(new Header(height, width));
    assumeConverter();

    for (HeifConverter converter : installedOneByOne(name.startsWith("alpha"))) {
      DecodedPicture picture =
          PictureDecoder.decode(
              HeifPictures.convert(file, converter), PAD, HeaderCheck.NONE, whole -> whole);

      assertThat(List.of(picture.width(), picture.height())).containsExactly(width, height);
      assertThat(quarters(picture.pixels())).isEqualTo(colours);
    }
  }

  /** The converter for Windows. It drops the last row or column of a HEIC with an odd size. */
  @ParameterizedTest
  @CsvSource({
    "tiles, 360, 216, RBBB",
    "orientation6, 26, 44, BRBB",
    "orientation7, 26, 44, BBBR",
    "turnedAvif, 27, 45, BRBB"
  })
  void ffmpegGivesTheUprightMainPicture(String name, int width, int height, String colours)
      throws Exception {
    for (ConverterProgram ffmpeg :
        ConverterProgram.find(List.of("ffmpeg"), ConverterProgram.SEARCH_PATH).stream()
            .limit(1)
            .toList()) {
      Files.createSymbolicLink(folder.resolve("ffmpeg.exe"), ffmpeg.path());
    }
    assumeTrue(converterIn(folder).works(), "needs FFmpeg 8.1 or later");

    DecodedPicture picture =
        PictureDecoder.decode(
            HeifPictures.convert(sample(name), converterIn(folder)),
            PAD,
            HeaderCheck.NONE,
            whole -> whole);

    assertThat(List.of(picture.width(), picture.height())).containsExactly(width, height);
    assertThat(quarters(picture.pixels())).isEqualTo(colours);
  }

  @Test
  void aMixedFolderKeepsAllPicturesWhateverTheirNames() throws Exception {
    assumeConverter();
    byte[] heic = sample("plain");
    PictureArchiveBuilder zip = new PictureArchiveBuilder();
    List<String> names = List.of("1.HEIC", "2.jpg", "-3 $(x).heif", "4", "5.HIF", "6.heic");
    names.forEach(name -> zip.add("a/" + name, heic));
    zip.add("a/1.MOV", "....ftypqt  ".getBytes(StandardCharsets.US_ASCII));
    zip.add("a/1.AAE", "<?xml?>".getBytes(StandardCharsets.US_ASCII));
    zip.add("b/cut.HEIC", Arrays.copyOf(heic, heic.length - 40));
    zip.add("b/1.HEIC", PictureArchiveBuilder.jpeg(PictureArchiveBuilder.plain(27, 45, Color.RED)));
    zip.add("b/2.avif", sample("turnedAvif"));
    DatasetFile file = DatasetFile.of(Files.write(folder.resolve("a.zip"), zip.zip()), "a.zip");

    try (ParsedDataset dataset =
        new PictureFolderReader()
            .read(
                new Upload(
                    Upload.SentAs.ARCHIVE,
                    file,
                    Optional.empty(),
                    UploadOptions.NONE,
                    folder,
                    new StagingLimits(1 << 28, () -> {})))) {
      assertThat(dataset.items()).isEqualTo(8);
      assertThat(dataset.training().itemShape().dimensions()).containsExactly(27, 45, 3);
      assertThat(dataset.firstFaults().stream().map(fault -> fault.words()))
          .containsExactly("b/cut.HEIC " + ImportNote.FAULT_UNDECODABLE.sentence());
      assertThat(dataset.warnings())
          .contains("2 files that are no pictures were left out, such as a/1.MOV.");
    }
  }

  @Test
  void withoutAConverterTheFaultNamesTheCommand() throws Exception {
    byte[] file = sample("plain");

    assertThatThrownBy(() -> HeifPictures.convert(file, converterIn(folder)))
        .hasMessage(ImportNote.FAULT_NO_CONVERTER.sentence(InstallCommand.ofThisComputer()));
  }

  @Test
  void aHugePictureIsRefusedBeforeAProgramRuns() throws Exception {
    byte[] file = sample("secondOfTwo");
    int size = new String(file, StandardCharsets.ISO_8859_1).indexOf("ispe") + 8;
    ByteBuffer.wrap(file).putInt(size, 50_000).putInt(size + 4, 50_000);

    assertThatThrownBy(() -> HeifPictures.convert(file, converterIn(folder)))
        .hasMessage(ImportNote.FAULT_UNDECODABLE.sentence());
  }

  @Test
  void aDamagedHeaderIsReadOrRefused() throws Exception {
    Random random = new Random(46);
    byte[] whole = sample("tiles");
    int read = 0;
    for (int i = 0; i < 5_000; i++) {
      byte[] file =
          Arrays.copyOf(whole, i % 9 == 0 ? 1 + random.nextInt(whole.length) : whole.length);
      for (int change = random.nextInt(6); change >= 0; change--) {
        file[random.nextInt(Math.min(900, file.length))] =
            (byte) (random.nextBoolean() ? random.nextInt(3) : random.nextInt());
      }

      Optional<HeifFile> header = HeifFile.read(file);

      header.ifPresent(
          heif -> assertThat(heif.columns() * heif.rows()).isBetween(1L, heif.pixels()));
      read += header.isPresent() ? 1 : 0;
    }
    assertThat(read).isBetween(500, 4_900);
  }

  private static void assumeConverter() throws IOException {
    assumeTrue(
        HeifConverter.INSTALLED.works(), "needs a converter: " + InstallCommand.ofThisComputer());
  }

  private List<HeifConverter> installedOneByOne(boolean transparent) throws IOException {
    Stream.Builder<HeifConverter> converters = Stream.builder();
    for (String name : List.of("sips", "heif-dec", "heif-convert", "magick", "convert")) {
      Optional<File> program =
          Stream.of(System.getenv("PATH").split(File.pathSeparator))
              .map(bin -> new File(bin, name))
              .filter(File::canExecute)
              .findFirst();
      // ImageMagick 6 ignores the transparency of HEIC.
      if (program.isPresent() && !(transparent && name.equals("convert"))) {
        Path alone = Files.createDirectory(folder.resolve(name));
        Path script =
            Files.writeString(
                alone.resolve(name), "#!/bin/sh\nexec '" + program.get() + "' \"$@\"\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
        if (converterIn(alone).works()) {
          converters.add(converterIn(alone));
        }
      }
    }
    return converters.build().toList();
  }

  private static HeifConverter converterIn(Path bin) {
    return new HeifConverter(bin.toString(), Duration.ofMinutes(1), Clock.systemUTC());
  }

  private static String quarters(RgbPixels pixels) {
    StringBuilder colours = new StringBuilder();
    for (int i = 0; i < 4; i++) {
      int row = pixels.rows() * (1 + i / 2 * 2) / 4;
      int column = pixels.columns() * (1 + i % 2 * 2) / 4;
      boolean red = pixels.value(row, column, 0) > 220;
      boolean blue = pixels.value(row, column, 2) > 220;
      colours.append("?RBW".charAt((red ? 1 : 0) + (blue ? 2 : 0)));
    }
    return colours.toString();
  }

  private static byte[] sample(String name) throws IOException {
    Properties samples = new Properties();
    try (InputStream in = HeifPicturesTest.class.getResourceAsStream("heif-pictures.properties")) {
      samples.load(in);
    }
    return Base64.getDecoder().decode(samples.getProperty(name));
  }
}
