package io.trainyard.engine.onnx;

import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.picture.PredictionItem;
import io.trainyard.data.table.InventedExamples;
import io.trainyard.data.table.predict.PredictionRowPreparer;
import io.trainyard.engine.encoder.Embedder;
import io.trainyard.engine.encoder.SampleItems;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.TestModels;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.table.export.ExampleRowCode;
import io.trainyard.engine.targets.Calibration;
import io.trainyard.system.sound.PlainWav;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.imageio.ImageIO;
import org.jspecify.annotations.Nullable;

/**
 * A model behind an embedding, and an item as the exported programs get it.
 *
 * @param arguments of the programs
 */
record EncodedSample(
    TrainedModel model, Preparation preparation, ItemContent item, List<String> arguments) {
  /** Writes a photo that has other proportions than the model's pictures. */
  static EncodedSample photo(Encoder encoder, Path folder) throws IOException {
    return photo(encoder, folder, null);
  }

  static EncodedSample photo(Encoder encoder, Path folder, @Nullable NumberLabel number)
      throws IOException {
    ItemShape shape = ItemShape.of(168, 224, 3);
    byte[] pixels = SampleItems.picture(ItemShape.of(300, 250, 3), 30);
    BufferedImage photo = new BufferedImage(250, 300, BufferedImage.TYPE_3BYTE_BGR);
    photo.getRaster().setDataElements(0, 0, 250, 300, pixels);
    Path file = folder.resolve("photo.png");
    ImageIO.write(photo, "png", file.toFile());
    PicturePreparation preparation =
        new PicturePreparation(Fit.PAD, null, number, null, null, null, null);
    byte[] item =
        PredictionItem.of(
                Files.readAllBytes(file), shape, preparation, Invert.AUTO, PictureUse.Fit.AUTO)
            .item();
    return new EncodedSample(
        model(encoder.key(), shape, preparation),
        preparation,
        ItemContent.of(TestModels.numbers(item)),
        List.of("photo.png"));
  }

  /**
   * Writes a photo for an untrained detector. It is turned, has other proportions than an item, and
   * is so large that the decoder skips pixels.
   */
  static EncodedSample forDetector(Path folder, int resolution) throws IOException {
    ItemShape shape = ItemShape.of(56, 84, 3);
    BufferedImage photo = new BufferedImage(2400, 1700, BufferedImage.TYPE_3BYTE_BGR);
    photo
        .getRaster()
        .setDataElements(0, 0, 2400, 1700, SampleItems.picture(ItemShape.of(1700, 2400, 3), 30));
    ByteArrayOutputStream jpeg = new ByteArrayOutputStream();
    ImageIO.write(photo, "jpg", jpeg);
    byte[] file = turnedRight(jpeg.toByteArray());
    Files.write(folder.resolve("photo.jpg"), file);
    PicturePreparation preparation =
        new PicturePreparation(Fit.PAD, null, null, null, null, null, new BoxLabel("COCO"));
    Hyperparameters settings =
        new Hyperparameters(
            1,
            16,
            0.001,
            7L,
            Map.of(
                "encoder",
                Encoder.DINOV2_SMALL.key(),
                "units",
                List.of(8, 8),
                "resolution",
                resolution));
    ModelProvenance provenance =
        TrainedSamples.provenance(ModelType.MLP, shape, 2, preparation, settings)
            .with(new Calibration(null, null, null, null, PredictedObjects.MIN_THRESHOLD));
    byte[] item =
        PredictionItem.of(file, shape, preparation, Invert.AUTO, PictureUse.Fit.AUTO).item();
    return new EncodedSample(
        new TrainedModel(List.of(Network.initialise(provenance.layout(), settings)), provenance),
        preparation,
        ItemContent.of(TestModels.numbers(item)),
        List.of("photo.jpg"));
  }

  /** Inserts EXIF data with the orientation 6 after the 20 bytes of the JFIF header. */
  private static byte[] turnedRight(byte[] jpeg) {
    byte[] exif =
        HexFormat.of()
            .parseHex("ffe100224578696600004d4d002a00000008000101120003000000010006000000000000");
    return ByteBuffer.allocate(jpeg.length + exif.length)
        .put(jpeg, 0, 20)
        .put(exif)
        .put(jpeg, 20, jpeg.length - 20)
        .array();
  }

  /** Writes a clip that is shorter than the model's items. */
  static EncodedSample clip(String encoder, Path folder) throws IOException {
    SoundPreparation preparation = new SoundPreparation(2 * SoundPreparation.RATE, null, null);
    float[] item = SampleItems.clip(20_000, preparation.samples(), 1);
    Files.write(folder.resolve("clip.wav"), PlainWav.of(Arrays.copyOf(item, 20_000)));
    return new EncodedSample(
        model(encoder, ItemShape.of(item.length), preparation),
        preparation,
        ItemContent.of(item),
        List.of("clip.wav"));
  }

  /**
   * A row with the examples of the other columns, and two texts, one of them cut within a
   * character.
   */
  static EncodedSample row(String encoder, List<InputColumn> others) {
    List<TextColumn> columns =
        List.of(
            new TextColumn("title", "``` {size} Größe", true, 14, 9),
            new TextColumn("body", String.join(" ", SampleItems.TEXTS), true, 4096, 200));
    TableSample example = TableSample.ofExample(others);
    TablePreparation table =
        new TablePreparation(others, List.of(), true, null, null, columns, null, null, null);
    float[] cells =
        others.isEmpty()
            ? new float[0]
            : new PredictionRowPreparer(example.preparation())
                .encode(example.rows().get(0))
                .numbers();
    float[] numbers = Arrays.copyOf(cells, table.itemSize());
    List<String> texts =
        columns.stream().map(text -> TextSlots.cut(text.example(), text.bytes())).toList();
    for (int i = 0; i < texts.size(); i++) {
      numbers[cells.length + i] =
          columns.get(i).lengthNumber(texts.get(i).getBytes(StandardCharsets.UTF_8).length);
    }
    return new EncodedSample(
        model(encoder, ItemShape.of(numbers.length), table),
        table,
        new ItemContent(numbers, texts),
        List.of());
  }

  /** The networks keep their random weights, so that the answer depends on every number. */
  private static TrainedModel model(String encoder, ItemShape shape, Preparation preparation) {
    Hyperparameters settings =
        new Hyperparameters(
            1,
            16,
            0.001,
            7L,
            Map.of(
                HyperparameterCatalog.ENCODER.key(),
                encoder,
                HyperparameterCatalog.UNITS.key(),
                List.of(16)));
    boolean classes = NumberLabel.of(preparation) == null;
    ModelProvenance provenance =
        TrainedSamples.provenance(ModelType.MLP, shape, classes ? 4 : 1, preparation, settings);
    Network other = Network.initialise(provenance.layout(), Hyperparameters.of(1, 16, 0.001, 8L));
    return new TrainedModel(
        List.of(Network.initialise(provenance.layout(), settings), other),
        classes ? provenance.with(Calibration.of(0.7, null, null)) : provenance);
  }

  /** Trainyard's own answer. */
  float[] probabilities(WeightsSource weights) throws IOException {
    try (Embedder embedder = model.provenance().embedding().orElseThrow().open(weights)) {
      return model.predict(List.of(embedder.embed(List.of(item))))[0];
    }
  }

  void exportTo(Path folder, WeightsSource weights) throws IOException {
    Path file = folder.resolve("export.zip");
    try (OutputStream out = Files.newOutputStream(file)) {
      OnnxPackage.write(TrainedSamples.parameters(model), preparation, weights, out);
    }
    ExampleRuns.unpack(file, folder);
    writeTextsIntoPrograms(folder);
  }

  /** Replaces the invented examples; arguments would depend on the encoding of the system. */
  void writeTextsIntoPrograms(Path folder) throws IOException {
    if (!(preparation instanceof TablePreparation table)) {
      return;
    }
    String invented = literals(InventedExamples.of(table));
    for (String name : List.of("README.md", "classify.py", "classify.mjs", "Classify.java")) {
      Path file = folder.resolve(name);
      if (Files.exists(file)) {
        Files.writeString(
            file,
            Files.readString(file)
                .replace("{" + invented, "{" + ExampleRowCode.ascii(literals(table)))
                .replace("[" + invented, "[" + literals(table)));
      }
    }
  }

  private static String literals(TablePreparation table) {
    return String.join(
        ", ", table.texts().stream().map(text -> ExampleRowCode.text(text.example())).toList());
  }
}
