package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.CellPart;
import io.trainyard.contract.dataset.CellPart.Kind;
import io.trainyard.contract.dataset.DerivedInput;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.ZeroCells;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.picture.PredictionItem;
import io.trainyard.data.table.predict.PredictionRowPreparer;
import io.trainyard.engine.targets.Calibration;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import javax.imageio.ImageIO;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the program from the README in a model file without any class of Trainyard. */
@Tag("long")
class ModelReadmeTest {
  @TempDir Path folder;

  @ParameterizedTest
  @EnumSource(ModelType.class)
  void theProgramInTheReadmePredictsTheSameAsTheModel(ModelType type) throws Exception {
    TrainedModel model = ModelFileTest.trained(type);
    Path file = folder.resolve("model.zip");
    TestModels.write(model, file);
    byte[] item = stripes();

    String said = ReadmeProgram.run(file, 1, picture(item)).get(0);

    float[] expected = TestModels.predict(model, List.of(item))[0];
    int best = 0;
    for (int i = 1; i < expected.length; i++) {
      best = expected[i] > expected[best] ? i : best;
    }
    assertThat(said).startsWith(best + " ");
    assertThat(Double.parseDouble(said.split(" ", 2)[1])).isCloseTo(expected[best], within(1e-5));
  }

  /** DL4J opens it as a ComputationGraph, and the program clones that for the second fold. */
  @Test
  void theProgramAveragesTheFoldsOfAResidualNetwork() throws Exception {
    RandomNetwork own =
        new RandomNetwork(
            ModelType.CNN,
            ItemShape.of(28, 28),
            "conv 4 stride 2, residual(conv 6 stride 2, batchnorm, relu, conv 6), relu, maxpool 2");
    Hyperparameters settings = own.settings(Map.of());
    ModelProvenance provenance = provenance(own.model(), own.item().dimensions(), settings, null);
    List<Network> folds =
        List.of(
            Network.initialise(provenance.layout(), settings),
            Network.initialise(provenance.layout(), settings));
    for (int i = 0; i < folds.size(); i++) {
      folds.get(i).trainStep(RandomBatches.batch(folds.get(i), 4, i));
    }
    TrainedModel model = new TrainedModel(folds, provenance);
    Path file = folder.resolve("model.zip");
    TestModels.write(model, file);

    String said = ReadmeProgram.run(file, 1, picture(stripes())).get(0);

    assertPrediction(said, TestModels.predict(model, List.of(stripes()))[0]);
  }

  @Test
  void theProgramForTablesReadsACsvFileLikeAPrediction() throws Exception {
    TablePreparation preparation =
        new TablePreparation(
            List.of(
                new CategoryInput(
                    "sex", List.of("male", "female", ""), "", List.of(), "male", List.of(), null),
                withParts(
                    "extras", CellPart.flag(Kind.ITEM, 0, "tv"), CellPart.flag(Kind.ITEM, 0, "c")),
                withParts(
                    "cabin",
                    CellPart.flag(Kind.LETTERS, 1, "p"),
                    CellPart.flag(Kind.LEADING, 0, "8x"),
                    new CellPart(Kind.NUMBER, 0, "", 50, 30)),
                number("age", NumericColumnFormat.DECIMAL_POINT, 28, 30, 14),
                number("fare", NumericColumnFormat.DECIMAL_COMMA, 7, 1000, 600)
                    .withZeros(ZeroCells.DASHES),
                number("alone", NumericColumnFormat.YES_NO, 0, 0.4, 0.5),
                new NumberInput(
                    "boarded",
                    NumericColumnFormat.DATE_DAY_FIRST,
                    1e9,
                    1.3e9,
                    3e8,
                    List.of(),
                    "1",
                    List.of(DerivedInput.values()),
                    null),
                number("at", NumericColumnFormat.TIME, 0, 40_000, 20_000)),
            List.of("name", "sex", "age", "fare", "alone", "boarded", "at", "survived"),
            true,
            "survived",
            null,
            List.of(),
            null,
            null,
            null);
    TrainedModel first = untrained(List.of(preparation.itemSize()), preparation);
    Network second =
        Network.initialise(first.network().layout(), Hyperparameters.of(1, 8, 0.001, 99));
    ModelProvenance calibrated = first.provenance().with(Calibration.of(0.6, null, null));
    TrainedModel model = new TrainedModel(List.of(first.network(), second), calibrated);
    Path file = folder.resolve("model.zip");
    TestModels.write(model, file);
    List<Map<String, String>> rows = new ArrayList<>();
    rows.add(row("22", "1.234,50 €", "female", "yes", "24.12.2001", "17:30", "c85", "C85"));
    rows.add(row("", "-5", "MALE", "no", "1.2.1999 08:15:30", "", "", ""));
    rows.add(row("NA", "0,5", "other", "true", "", "0:01", "NA", "NA"));
    rows.add(row(" $-   ", "-", "male", "no", "", "", "", ""));
    rows.add(row("-", "-,-- €", "male", "no", "", "", "", ""));
    Random random = new Random(3);
    for (int i = 0; i < 400; i++) {
      rows.add(row(COLUMNS.stream().map(name -> cell(random, name)).toArray(String[]::new)));
    }
    StringBuilder table = new StringBuilder("age;fare;sex;\"alone\";boarded;at;extras;cabin\n");
    rows.forEach(row -> table.append(String.join(";", row.values()) + "\n"));
    Path csv = Files.writeString(folder.resolve("new.csv"), table);

    List<String> said = ReadmeProgram.run(file, rows.size(), csv);

    PredictionRowPreparer encoder = new PredictionRowPreparer(preparation);
    assertThat(said).hasSize(rows.size());
    for (int i = 0; i < rows.size(); i++) {
      assertThat(said.get(i)).as("%s", rows.get(i)).isNotEmpty();
      assertPrediction(
          said.get(i), model.predict(List.of(encoder.encode(rows.get(i)).numbers()))[0]);
    }
  }

  /** What people write into each column. */
  private static final Map<String, List<String>> CELLS =
      Map.of(
          "extras",
          List.of("TV|c", "['tv', 'spa']", "c", "ctv", "[]"),
          "cabin",
          List.of("B/0/P", "b 085 p", "850_1", "P", "123456789"),
          "age",
          List.of(
              "(24.05)",
              "$(24.05)",
              "-$12",
              "12-",
              "31 km",
              "1,234.5",
              "1,5",
              "49.-",
              "A12",
              "5 %",
              "12K",
              "1.5e1",
              "-999.0",
              "x",
              "9\u00A0556.5\u00A0€"),
          "fare",
          List.of("1.234", "1,234", "12.5", "1 234,5 €", "(2.443,05)", "−5 kg", "1.234.567", "?"),
          "sex",
          List.of(
              "Female",
              "male.",
              "unknown",
              "other",
              "FEMALE",
              "fe\u200Bmale",
              "male\u00A0",
              "k.a."),
          "alone",
          List.of("Yes", "nein", "maybe", "0", "WAHR", "falsch", "não"),
          "boarded",
          List.of(
              "29-Oct-2001",
              "2001-10-29",
              "20011029",
              "37193.5",
              "Oct 2001",
              "29. Oktober 2001",
              "Mon, 29 Oct 2001 17:30",
              "29/10/01 02:10 PM",
              "29.10.2001 12:05 am",
              "31.2.2001",
              "2001-10-29T14:10:05.5+02:00",
              "soon",
              "2001. 10. 29.",
              "10/2001",
              "2001年10月29日"),
          "at",
          List.of("02:10 PM", "12:10 a.m.", "17:30:15", "오후 5:30", "25", "08:15Z"));

  private static final List<String> COLUMNS =
      List.of("age", "fare", "sex", "alone", "boarded", "at", "extras", "cabin");

  private static String cell(Random random, String column) {
    List<String> cells = CELLS.getOrDefault(column, List.of());
    return cells.get(random.nextInt(cells.size()));
  }

  private static CategoryInput withParts(String name, CellPart... parts) {
    return new CategoryInput(name, List.of("C85"), "C85", List.of(), "C85", List.of(parts), true);
  }

  private static NumberInput number(
      String name, NumericColumnFormat syntax, double fill, double mean, double deviation) {
    return new NumberInput(name, syntax, fill, mean, deviation, List.of(), "1", List.of(), null);
  }

  private static Map<String, String> row(String... cells) {
    Map<String, String> row = new LinkedHashMap<>();
    COLUMNS.forEach(name -> row.put(name, cells[row.size()]));
    return row;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void theProgramForPicturesPreparesThemLikeAPrediction(int channels) throws Exception {
    List<Integer> shape = channels == 1 ? List.of(12, 16) : List.of(12, 16, 3);
    PicturePreparation preparation = PicturePreparation.of(PicturePreparation.Fit.PAD);
    TrainedModel model = untrained(shape, preparation);
    Path file = folder.resolve("model.zip");
    TestModels.write(model, file);
    Path wide = colours(53, 19);
    Path small = colours(5, 7);

    List<Path> pictures = List.of(wide, small, turnedPhoto(), transparent(), inks());

    List<String> said = ReadmeProgram.run(file, pictures.size(), pictures.toArray(Path[]::new));

    for (Path picture : pictures) {
      PredictionItem item =
          PredictionItem.of(
              Files.readAllBytes(picture),
              new ItemShape(shape),
              preparation,
              PictureUse.Invert.AUTO,
              PictureUse.Fit.AUTO);
      assertPrediction(
          said.get(pictures.indexOf(picture)), TestModels.predict(model, List.of(item.item()))[0]);
    }
  }

  /** A JPEG whose Exif data says that the camera was held sideways. */
  private Path turnedPhoto() throws Exception {
    Path upright = folder.resolve("upright.jpg");
    BufferedImage image = new BufferedImage(40, 24, BufferedImage.TYPE_INT_RGB);
    for (int i = 0; i < 40 * 24; i++) {
      image.setRGB(i % 40, i / 40, i % 40 < 13 ? 0xFF2000 : i / 40 < 9 ? 0x10F010 : 0x0000A0);
    }
    ImageIO.write(image, "jpg", upright.toFile());
    byte[] exif =
        HexFormat.of()
            .parseHex(
                "ffe10022457869660000" // the segment
                    + "4d4d002a00000008" // big-endian
                    + "0001" // one tag: the orientation is 6
                    + "011200030000000100060000"
                    + "00000000");
    byte[] jpeg = Files.readAllBytes(upright);
    ByteArrayOutputStream turned = new ByteArrayOutputStream();
    turned.write(jpeg, 0, 2);
    turned.writeBytes(exif);
    turned.write(jpeg, 2, jpeg.length - 2);
    return Files.write(folder.resolve("turned.jpg"), turned.toByteArray());
  }

  /** A JPEG for printers, with four inks instead of three colours. */
  private Path inks() throws Exception {
    try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("cmyk.jpg"))) {
      return Files.write(folder.resolve("inks.jpg"), in.readAllBytes());
    }
  }

  private Path transparent() throws Exception {
    BufferedImage image = new BufferedImage(20, 20, BufferedImage.TYPE_INT_ARGB);
    Random random = new Random(3);
    for (int i = 0; i < 200; i++) {
      image.setRGB(i % 20, i / 20, random.nextInt());
    }
    Path file = folder.resolve("transparent.png");
    ImageIO.write(image, "png", file.toFile());
    return file;
  }

  private Path colours(int width, int height) throws Exception {
    BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
    Random random = new Random(width);
    for (int i = 0; i < width * height; i++) {
      image.setRGB(i % width, i / width, random.nextInt(1 << 24));
    }
    Path file = folder.resolve(width + ".png");
    ImageIO.write(image, "png", file.toFile());
    return file;
  }

  /** Random weights tell items apart as well as trained ones. */
  private static TrainedModel untrained(List<Integer> shape, Preparation preparation) {
    Hyperparameters settings = Hyperparameters.of(1, 8, 0.001, 7);
    ModelProvenance provenance = provenance(ModelType.MLP, shape, settings, preparation);
    return new TrainedModel(List.of(Network.initialise(provenance.layout(), settings)), provenance);
  }

  private static ModelProvenance provenance(
      ModelType type,
      List<Integer> shape,
      Hyperparameters settings,
      @Nullable Preparation preparation) {
    return ModelProvenance.untrained(
            type,
            "0f".repeat(32),
            false,
            shape,
            List.of("cat", "dog", "emu"),
            settings,
            preparation)
        .withProgress(settings, 1, 3);
  }

  private static void assertPrediction(String said, float[] expected) {
    List<String> labels = List.of("cat", "dog", "emu");
    int printed = labels.indexOf(said.split(" ", 2)[0]);
    for (float probability : expected) {
      assertThat(expected[printed]).isGreaterThanOrEqualTo(probability);
    }
    assertThat(Double.parseDouble(said.split(" ", 2)[1]))
        // Means near .5 may be rounded in the other direction, which changes a few pixels by 1.
        .isCloseTo(expected[printed], within(5e-4));
  }

  /** A change would give MNIST's models other ids. */
  @Test
  void theReadmeOfModelsWithoutAPreparationStaysTheSame() throws Exception {
    ModelProvenance now = ModelFileTest.provenance(ModelType.CNN);
    String readme = ModelReadme.of(now).replace(now.versions().dl4j(), "VERSION");

    byte[] hash =
        MessageDigest.getInstance("SHA-256").digest(readme.getBytes(StandardCharsets.UTF_8));

    assertThat(HexFormat.of().formatHex(hash))
        .isEqualTo("83e25e0f7de5c0c18b559256543f31b6453b20ddff9fe0ffbfc46a9525083cd8");
  }

  private Path picture(byte[] item) throws Exception {
    BufferedImage image = new BufferedImage(28, 28, BufferedImage.TYPE_BYTE_GRAY);
    image.getRaster().setDataElements(0, 0, 28, 28, item);
    Path file = folder.resolve("item.png");
    ImageIO.write(image, "png", file.toFile());
    return file;
  }

  /** The item is not symmetric, so a wrong order of the input changes the prediction. */
  private static byte[] stripes() {
    byte[] item = new byte[784];
    for (int i = 0; i < item.length; i++) {
      item[i] = (byte) ((i / 28) % 3 == 0 ? 40 + 6 * (i % 28) : 3);
    }
    return item;
  }
}
