package io.trainyard.engine.model;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.item.ItemShape;
import java.util.List;

/**
 * Writes the README in a model file, which explains how to use the model with plain DL4J. The text
 * for models without a preparation must not change, because the same training gives the same file.
 */
final class ModelReadme {
  private static final String TEXT =
      """
      # %s model, trained by Trainyard

      %s An item has %s numbers from 0 to 255, %s.

      `provenance.json` records how the model was trained: the dataset (by the SHA-256 of its manifest), the
      hyperparameters with the seed, the software versions, and the number of epochs and iterations.

      ## Use the model without Trainyard

      You need JDK 17 or later, with `org.deeplearning4j:deeplearning4j-core` and
      `org.nd4j:nd4j-native-platform`, both version %s, on the class path. Save this program as `Classify.java`
      and run `java -cp CLASSPATH Classify.java MODEL.zip ITEM`, where ITEM is the file that holds the item.
      It prints %s.

      ```java
      public class Classify {
        public static void main(String[] args) throws Exception {
          var network = org.deeplearning4j.util.ModelSerializer.restoreMultiLayerNetwork(new java.io.File(args[0]));{setUp}
          %s
          var input = org.nd4j.linalg.factory.Nd4j.createFromArray(item).castTo(org.nd4j.linalg.api.buffer.DataType.FLOAT).div(255)
              %s;
          var output = {method}(input);
          try (var zip = new java.util.zip.ZipFile(args[0])) {
            var labels = new String(zip.getInputStream(zip.getEntry("labels.txt")).readAllBytes(), "UTF-8").lines().toList();
            {print}
          }
        }
      }
      ```
      """;

  private static final String HEAD_ONLY =
      """

      ## Use the model without Trainyard

      This file holds only the network that learned. It takes %d numbers, which an encoder computes from an item.
      `trainyard model download` gives it together with that encoder and a program that runs both.
      """;

  private ModelReadme() {}

  static String of(ModelProvenance provenance) {
    if (provenance.embedding().isPresent()) {
      return ReadmeText.start(provenance)
          + HEAD_ONLY.formatted(provenance.layout().itemShape().size());
    }
    if (provenance.preparation() instanceof SeriesPreparation series) {
      return RecordingModelReadme.of(provenance, series);
    }
    if (provenance.preparation() instanceof TablePreparation table) {
      return TableModelReadme.of(provenance, table);
    }
    if (provenance.preparation() instanceof PicturePreparation picture
        && picture.fit() == PicturePreparation.Fit.PAD) {
      return PictureModelReadme.of(provenance, picture);
    }
    NetworkLayout layout = provenance.layout();
    ItemShape item = layout.itemShape();
    return new Dl4jAnswerCode(provenance)
        .complete(TEXT, Dl4jAnswerCode.PRINT_LABEL)
        .formatted(
            layout.model(),
            ReadmeText.purpose(provenance),
            item,
            item.pictureChannels() > 0
                ? "the pixels of a PNG file in "
                    + (item.pictureChannels() == 1 ? "grey" : "RGB without transparency")
                    + ", %d pixels wide and %d high".formatted(item.length(1), item.length(0))
                : "stored in a file row by row, one byte each",
            provenance.versions().dl4j(),
            ReadmeText.printed(provenance),
            readItemCode(item),
            reorderCode(layout));
  }

  private static String readItemCode(ItemShape item) {
    if (item.pictureChannels() > 0) {
      return "int[] item = javax.imageio.ImageIO.read(new java.io.File(args[1])).getRaster()"
          + ".getPixels(0, 0, %d, %d, (int[]) null);".formatted(item.length(1), item.length(0));
    }
    return "byte[] bytes = java.nio.file.Files.readAllBytes(java.nio.file.Path.of(args[1]));\n"
        + "    int[] item = java.util.stream.IntStream.range(0, bytes.length)"
        + ".map(i -> bytes[i] & 255).toArray();";
  }

  /** The code that brings an item's numbers into the network's order. */
  static String reorderCode(NetworkLayout layout) {
    ItemShape item = layout.itemShape();
    List<Integer> network = layout.networkShape();
    return switch (layout.architecture().inputFormat()) {
      case FLAT -> ".reshape(1, %d)".formatted(item.size());
      case CHANNELS_BY_STEPS -> ".reshape(1, %d, %d)".formatted(network.get(0), network.get(1));
      case CHANNELS_FIRST ->
          ".reshape(%d, %d, %d).permute(2, 0, 1).dup('c').reshape(1, %d, %d, %d)"
              .formatted(
                  network.get(1),
                  network.get(2),
                  network.get(0),
                  network.get(0),
                  network.get(1),
                  network.get(2));
      case ROWS_AS_STEPS ->
          ".reshape(%d, %d).permute(1, 0).dup('c').reshape(1, %d, %d)"
              .formatted(network.get(1), network.get(0), network.get(0), network.get(1));
    };
  }
}
