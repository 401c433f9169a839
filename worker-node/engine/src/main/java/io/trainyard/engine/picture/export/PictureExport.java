package io.trainyard.engine.picture.export;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.picture.ink.KnownStyles;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.PictureEmbedding;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.export.KindExport;
import io.trainyard.engine.export.OnnxInputs;
import io.trainyard.engine.export.Templates;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.io.IOException;
import java.util.Optional;

/**
 * Exports a model of pictures or of other items of bytes. The input has values from 0 to 255 in the shape of an item.
 */
public record PictureExport(
    PicturePreparation preparation, ItemShape shape, Optional<Embedding> embedding)
    implements KindExport, OnnxInputs {
  private static final float BYTE_SCALE = 1f / 255f;

  @Override
  public Templates readme() {
    return templates()
        .with("arguments", "MODEL.zip PICTURE...")
        .with("printedFor", "PNG or JPEG file");
  }

  @Override
  public OnnxInputs onnx() {
    return this;
  }

  @Override
  public String addTo(OnnxGraph graph, WeightsSource weights) throws IOException {
    String bytes = graph.input(inputName(), TensorType.UINT8, shape.dimensions());
    String floats = graph.cast(bytes, TensorType.FLOAT);
    String scaled = graph.apply("Mul", floats, graph.scalar(BYTE_SCALE));
    return embedding.orElse(null) instanceof PictureEmbedding encoder
        ? encoder.addTo(graph, scaled, weights)
        : scaled;
  }

  private String inputName() {
    return shape.pictureChannels() > 0 ? "pictures" : "items";
  }

  @Override
  public Templates templates() {
    Templates own =
        shape.pictureChannels() > 0
            ? forPictures()
            : Templates.beside(PictureExport.class, "bytes/").with("argument", " ITEM");
    return own.over(Templates.beside(PictureExport.class))
        .with("input", inputName())
        .with("item", shape.toString())
        .with("spacedShape", shape.toString().replace("x", " x "))
        .withList("shape", shape.dimensions().stream());
  }

  private Templates forPictures() {
    int rows = shape.length(0);
    int columns = shape.length(1);
    String size = ". The picture must have " + columns + " x " + rows + " pixels already";
    return Templates.beside(PictureExport.class, folder())
        .with("argument", " PICTURE")
        .with("pip", " pillow")
        .with("npm", " sharp")
        .with("browserNote", " and take the pixels from a canvas")
        .with("javaNote", preparation.fit() == Fit.PAD ? "" : size)
        .with("rows", rows)
        .with("columns", columns)
        .with("channels", shape.pictureChannels())
        .with("grey", shape.pictureChannels() == 1)
        .with("drawing", preparation.fit() == Fit.DRAWING)
        .with("measured", preparation.style() != null)
        .withOptional("white", preparation.white())
        .over(StyleValues.of(KnownStyles.orAssumed(preparation), shape));
  }

  private String folder() {
    return switch (preparation.fit()) {
      case STRETCH -> "stretched/";
      case PAD -> "padded/";
      case DRAWING -> "drawn/";
    };
  }
}
