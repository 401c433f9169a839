package io.trainyard.engine.picture.export;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.contract.dataset.picture.PictureStyle;
import io.trainyard.contract.dataset.picture.PictureStyle.Measure;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.picture.ink.KnownStyles;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.PictureEmbedding;
import io.trainyard.engine.encoder.TokenMapEmbedding;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.export.KindExport;
import io.trainyard.engine.export.OnnxInputs;
import io.trainyard.engine.export.Templates;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Exports a model of pictures or of other items of bytes. The input has values from 0 to 255 in the
 * shape of an item.
 */
public record PictureExport(
    PicturePreparation preparation, ItemShape shape, Optional<Embedding> embedding)
    implements KindExport, OnnxInputs {
  private static final float BYTE_SCALE = 1f / 255f;
  private static final int WHITE = 255;

  /** The programs look for ink in a copy with this side length, because their filters are slow. */
  private static final int SIDE_FOR_LINES = 256;

  private static final int SIDE_FOR_OBJECTS = 112;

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
    if (embedding.orElse(null) instanceof TokenMapEmbedding tokens) {
      return tokens.addTo(graph, scaled, weights);
    }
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
    if (LabelKind.of(preparation).hasBoxes()) {
      own = Templates.beside(PictureExport.class, "detector/").over(own);
    }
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
        .over(styleValues(KnownStyles.orAssumed(preparation)));
  }

  private String folder() {
    return switch (preparation.fit()) {
      case STRETCH -> "stretched/";
      case PAD -> "padded/";
      case DRAWING -> "drawn/";
    };
  }

  /** Converts the style of the training pictures to pixels and grey levels for the programs. */
  private Templates styleValues(PictureStyle style) {
    int rows = shape.length(0);
    int columns = shape.length(1);
    PictureStyle.Place place = style.place();
    PictureStyle.Ink ink = style.ink();
    Measure stroke = ink.stroke();
    Stream<Measure> imposed = Stream.of(place.size(), place.x(), place.y(), ink.contrast());
    return Templates.beside(PictureExport.class)
        .with("cuts", imposed.noneMatch(Measure::meaningful))
        .with("fills", stroke == null && place.size().typical() == 1)
        .with("lightInk", ink.light())
        .with("paper", style.paper().colour().get(0))
        .with("contrast", Math.round(ink.contrast().typical() * (ink.light() ? WHITE : -WHITE)))
        .withOptional("stroke", stroke == null ? null : pixels(stroke, Math.min(rows, columns)))
        .with("workingSide", stroke == null ? SIDE_FOR_OBJECTS : SIDE_FOR_LINES)
        .with("inkRows", pixels(place.size(), rows))
        .with("inkColumns", pixels(place.size(), columns))
        .with("byMass", place.byMass())
        .with("centreX", pixels(place.x(), columns))
        .with("centreY", pixels(place.y(), rows));
  }

  private static double pixels(Measure measure, int side) {
    return Math.round(measure.typical() * side * 100) / 100.0;
  }
}
