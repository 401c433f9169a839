package io.trainyard.engine.onnx;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.PictureProgram;
import java.util.stream.Collectors;

/** Writes the example program in Java for models of pictures. */
final class PictureJavaProgram {
  /** Drawings on light paper are inverted. */
  private static final String INK_VALUE = "(values[0] > 127 ? 255 - value : value)";

  /** Light strokes on a transparent background get a dark one. */
  private static final String SUM_OF_LIGHT =
      """
          long light = 0;
          for (int colour : file.getRGB(0, 0, {columns}, {rows}, null, 0, {columns})) {
            light += ((colour >> 8 & 255) - 127) * (colour >>> 24);
          }
      """;

  private static final String INPUTS =
      """
          var runtime = OrtEnvironment.getEnvironment();
          var picture = OnnxTensor.createTensor(runtime, pixels.flip(), new long[] {1, {shape}}, OnnxJavaType.UINT8);
          var inputs = Map.of("pictures", picture);
      """;

  /** For pictures of the right size, because scaling them would take too much code here. */
  private static final String RIGHT_SIZE =
      """
      import ai.onnxruntime.*;
      import java.awt.Color;
      import java.awt.image.BufferedImage;
      import java.io.File;
      import java.nio.ByteBuffer;
      import java.util.Map;
      import java.util.stream.IntStream;
      import javax.imageio.ImageIO;

      public class Classify {
        public static void main(String[] args) throws Exception {
          var file = ImageIO.read(new File(args[0]));
          if (file == null || file.getWidth() != {columns} || file.getHeight() != {rows}) {
            throw new IllegalArgumentException("The picture must be a PNG or JPEG file with {columns} x {rows} pixels.");
          }
      {light}    var image = new BufferedImage({columns}, {rows}, BufferedImage.{type});
          image.createGraphics().drawImage(file, 0, 0, {background}, null);
          int[] values = image.getRaster().getPixels(0, 0, {columns}, {rows}, (int[]) null);
          var pixels = ByteBuffer.allocateDirect(values.length);
          IntStream.of(values).forEach(value -> pixels.put((byte) {value}));
      """
          + INPUTS;

  private static final String ANY_SIZE =
      """
      import ai.onnxruntime.*;
      import java.awt.color.ColorSpace;
      import java.awt.image.BufferedImage;
      import java.awt.image.IndexColorModel;
      import java.io.File;
      import java.nio.ByteBuffer;
      import java.nio.ByteOrder;
      import java.nio.file.Files;
      import java.util.Map;
      import java.util.stream.IntStream;
      import javax.imageio.ImageIO;
      import javax.imageio.ImageReader;

      public class Classify {
        static final int ROWS = {rows}, COLUMNS = {columns}, CHANNELS = {channels};

        public static void main(String[] args) throws Exception {
          var pixels = ByteBuffer.allocateDirect(ROWS * COLUMNS * CHANNELS);
          IntStream.of(prepare(new File(args[0]))).forEach(value -> pixels.put((byte) value));
      """
          + INPUTS;

  private PictureJavaProgram() {}

  /** What follows the statements of {@code main}. */
  static String end(ItemShape shape, PicturePreparation preparation) {
    String end = preparation.fit() == Fit.PAD ? "  }\n\n{methods}}\n" : "  }\n}\n";
    return PictureProgram.complete(end, shape, preparation);
  }

  static String of(ItemShape shape, PicturePreparation preparation) {
    Fit fit = preparation.fit();
    boolean drawing = fit == Fit.DRAWING;
    String program =
        (fit == Fit.PAD ? ANY_SIZE : RIGHT_SIZE)
            .replace("{value}", drawing ? INK_VALUE : "value")
            .replace("{light}", drawing ? SUM_OF_LIGHT : "")
            .replace(
                "{background}", drawing ? "light > 0 ? Color.BLACK : Color.WHITE" : "Color.WHITE")
            .replace("{type}", shape.pictureChannels() == 1 ? "TYPE_BYTE_GRAY" : "TYPE_INT_RGB")
            .replace(
                "{shape}",
                shape.dimensions().stream().map(String::valueOf).collect(Collectors.joining(", ")));
    return PictureProgram.complete(program, shape, preparation);
  }
}
