package io.trainyard.engine.model;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.data.item.ItemShape;

/** The README of a model whose training pictures kept their proportions. */
final class PictureModelReadme {
  private static final String ITEM =
      """
      ## Pictures

      An item has %s numbers: the pixels row by row, %s, divided by 255. A picture of another size is turned upright
      and scaled to the largest size that fits, which keeps its proportions. It stands in the middle, and the rest has
      the median colour of its border. Light and dark are not swapped.
      """;

  private PictureModelReadme() {}

  static String of(ModelProvenance provenance, PicturePreparation preparation) {
    NetworkLayout layout = provenance.layout();
    ItemShape item = layout.itemShape();
    String program =
        new Dl4jAnswerCode(provenance)
            .complete(ReadmeText.code("classify-pictures.java.txt"), Dl4jAnswerCode.PRINT_LABEL);
    String code =
        PictureProgram.complete(
            program.replace("{order}", ModelReadme.reorderCode(layout)), item, preparation);
    return ReadmeText.start(provenance)
        + ITEM.formatted(
            item, item.pictureChannels() == 1 ? "in grey" : "each with its red, green and blue")
        + ReadmeText.program(provenance, "MODEL.zip PICTURE...", "PNG or JPEG file", code);
  }
}
