package io.trainyard.data.folder;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.DataKinds;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import io.trainyard.system.sound.PlainWav;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.io.TempDir;

/** Writes archives of files with tables beside them, and reads them as an upload is read. */
abstract class ExportFixture {
  static final List<String> CLASSES = List.of("healthy", "rust", "scab");

  final Map<String, byte[]> files = new LinkedHashMap<>();
  @TempDir Path folder;

  /** Adds different pictures, clips or texts, as the endings of their names say. */
  void add(int count, IntFunction<String> name) throws IOException {
    for (int i = 0; i < count; i++) {
      files.put(name.apply(i), content(name.apply(i), new Random(files.size())));
    }
  }

  private static byte[] content(String name, Random random) throws IOException {
    if (name.endsWith(".txt")) {
      return ("This is text " + random.nextInt()).getBytes(UTF_8);
    }
    if (name.endsWith(".wav")) {
      float[] noise = new float[4000];
      IntStream.range(0, noise.length).forEach(i -> noise[i] = random.nextFloat() - 0.5f);
      return PlainWav.of(noise);
    }
    BufferedImage picture = new BufferedImage(4, 4, BufferedImage.TYPE_INT_RGB);
    picture.setRGB(0, 0, 4, 4, random.ints(16).toArray(), 0, 4);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ImageIO.write(picture, "png", bytes);
    return bytes.toByteArray();
  }

  void table(String name, String header, int rows, IntFunction<Object> row) {
    String text =
        IntStream.range(0, rows)
            .mapToObj(i -> row.apply(i) + "\n")
            .collect(Collectors.joining("", header + "\n", ""));
    files.put(name, text.getBytes(UTF_8));
  }

  /** Single quotes stand for double ones. */
  void text(String name, String content) {
    files.put(name, content.replace('\'', '"').getBytes(UTF_8));
  }

  /** As in "deer 10, fox 8", over all splits. */
  static String counts(ParsedDataset dataset) {
    return dataset.balance().counts().stream()
        .map(count -> count.name() + " " + count.items())
        .collect(Collectors.joining(", "));
  }

  DatasetFile archive() throws IOException {
    Path zip = Files.createTempFile(folder, "export", ".zip");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
      for (var file : files.entrySet()) {
        out.putNextEntry(new ZipEntry(file.getKey()));
        out.write(file.getValue());
      }
    }
    return DatasetFile.of(zip, "export.zip");
  }

  /** Takes options such as label=rust. */
  ParsedDataset read(String... options) throws IOException {
    Map<String, String> fields =
        Stream.of(options)
            .map(option -> option.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    return DataKinds.read(
        new Upload(
            Upload.SentAs.ARCHIVE,
            archive(),
            Optional.empty(),
            UploadOptions.of(fields),
            folder,
            new StagingLimits(1 << 28, () -> {})));
  }

  static List<String> codes(ParsedDataset dataset) {
    return dataset.arrangement().warnings().stream().map(DataWarning::code).toList();
  }
}
