package io.trainyard.engine.encoder;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.WeightsFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes random weights in the publishers' layouts, with few and narrow layers. */
public final class TinyWeights implements WeightsSource {
  private static final int WIDTH = 384;
  private static final int HIDDEN = 8;

  /** Knows each letter of ASCII as a token. */
  private final Path folder;

  public TinyWeights(Path folder) {
    this.folder = folder;
  }

  @Override
  public Path path(WeightsFile file) throws IOException {
    Path path = folder.resolve(file.sha256());
    if (Files.exists(path)) {
      return path;
    }
    if (file.name().endsWith(".json")) {
      return Files.writeString(path, tokenizer());
    }
    if (Encoder.CHRONOS_2.files().contains(file)) {
      return Files.write(path, chronos().bytes());
    }
    Tensors tensors =
        Encoder.DINOV2_SMALL.files().contains(file)
            ? dinov2()
            : Encoder.RESNET18.files().contains(file) ? resNet() : bert();
    return Files.write(path, tensors.bytes());
  }

  private static String tokenizer() {
    return """
    {"version": "1.0", "added_tokens": [], "pre_tokenizer": {"type": "BertPreTokenizer"},
     "padding": {"strategy": {"Fixed": 128}, "direction": "Right", "pad_id": 0, "pad_type_id": 0, "pad_token": "[UNK]"},
     "post_processor": {"type": "BertProcessing", "cls": ["[CLS]", 1], "sep": ["[SEP]", 2]},
     "model": {"type": "WordPiece", "unk_token": "[UNK]", "continuing_subword_prefix": "##",
               "max_input_chars_per_word": 100, "vocab": {"[UNK]": 0, "[CLS]": 1, "[SEP]": 2%s}}}
    """
        .formatted(
            IntStream.range(0, 26)
                .mapToObj(
                    i -> ", \"%c\": %d, \"##%c\": %d".formatted('a' + i, 3 + i, 'a' + i, 29 + i))
                .collect(Collectors.joining()));
  }

  private static Tensors dinov2() {
    Tensors tensors = new Tensors();
    tensors.add("embeddings.cls_token", 1, 1, WIDTH);
    tensors.add("embeddings.position_embeddings", 1, 26, WIDTH);
    tensors.layer("embeddings.patch_embeddings.projection", WIDTH, 3, 14, 14);
    tensors.layer("layernorm", WIDTH);
    for (String layer : List.of("encoder.layer.0.", "encoder.layer.1.")) {
      tensors.attention(layer + "attention.", "attention.");
      tensors.layer(layer + "mlp.fc1", HIDDEN, WIDTH);
      tensors.layer(layer + "mlp.fc2", WIDTH, HIDDEN);
      for (int i = 1; i <= 2; i++) {
        tensors.layer(layer + "norm" + i, WIDTH);
        tensors.add(layer + "layer_scale" + i + ".lambda1", WIDTH);
      }
    }
    return tensors;
  }

  private static Tensors bert() {
    Tensors tensors = new Tensors();
    tensors.add("embeddings.word_embeddings.weight", 55, WIDTH);
    tensors.add("embeddings.position_embeddings.weight", 256, WIDTH);
    tensors.add("embeddings.token_type_embeddings.weight", 2, WIDTH);
    tensors.layer("embeddings.LayerNorm", WIDTH);
    tensors.attention("encoder.layer.0.attention.", "self.");
    tensors.layer("encoder.layer.0.attention.output.LayerNorm", WIDTH);
    tensors.layer("encoder.layer.0.intermediate.dense", HIDDEN, WIDTH);
    tensors.layer("encoder.layer.0.output.dense", WIDTH, HIDDEN);
    tensors.layer("encoder.layer.0.output.LayerNorm", WIDTH);
    return tensors;
  }

  private static Tensors chronos() {
    int width = 128;
    Tensors tensors = new Tensors();
    tensors.add("shared.weight", 2, width);
    tensors.patchBlock("input_patch_embedding.", 48, width);
    tensors.patchBlock("output_patch_embedding.", width, 336);
    tensors.add("encoder.final_layer_norm.weight", width);
    String layer = "encoder.block.0.layer.";
    for (int i = 0; i < 3; i++) {
      tensors.add(layer + i + ".layer_norm.weight", width);
    }
    for (String part : List.of("q", "k", "v", "o")) {
      tensors.add(layer + "0.self_attention." + part + ".weight", width, width);
      tensors.add(layer + "1.self_attention." + part + ".weight", width, width);
    }
    tensors.add(layer + "2.mlp.wi.weight", HIDDEN, width);
    tensors.add(layer + "2.mlp.wo.weight", width, HIDDEN);
    return tensors;
  }

  private static Tensors resNet() {
    Tensors tensors = new Tensors();
    tensors.convolution("conv1", "bn1", HIDDEN, 3, 7);
    tensors.convolution("layer1.0.conv1", "layer1.0.bn1", HIDDEN, HIDDEN, 3);
    tensors.convolution("layer1.0.conv2", "layer1.0.bn2", 512, HIDDEN, 3);
    tensors.convolution("layer1.0.downsample.0", "layer1.0.downsample.1", 512, HIDDEN, 1);
    return tensors;
  }

  private static final class Tensors {
    private final Map<String, Object> header = new LinkedHashMap<>();
    private final ByteBuffer values = ByteBuffer.allocate(8 << 20).order(ByteOrder.LITTLE_ENDIAN);
    private final SplittableRandom random = new SplittableRandom(1);

    void attention(String layer, String inner) {
      for (String part : List.of(inner + "query", inner + "key", inner + "value", "output.dense")) {
        layer(layer + part, WIDTH, WIDTH);
      }
    }

    void patchBlock(String block, int in, int out) {
      layer(block + "hidden_layer", HIDDEN, in);
      layer(block + "output_layer", out, HIDDEN);
      layer(block + "residual_layer", out, in);
    }

    void convolution(String layer, String norm, int out, int in, int side) {
      add(layer + ".weight", out, in, side, side);
      layer(norm, out);
      add(norm + ".running_mean", out);
      add(norm + ".running_var", out);
    }

    void layer(String name, int... shape) {
      add(name + ".weight", shape);
      add(name + ".bias", shape[0]);
    }

    /** Factors and variances are about 1, all other numbers about 0. */
    void add(String name, int... shape) {
      double mean = shape.length == 1 && !name.matches(".*(bias|mean)") ? 1 : 0;
      int start = values.position();
      for (int i = IntStream.of(shape).reduce(1, (a, b) -> a * b); i > 0; i--) {
        values.putFloat((float) (mean + random.nextDouble(-0.1, 0.1)));
      }
      List<Integer> offsets = List.of(start, values.position());
      header.put(name, Map.of("dtype", "F32", "shape", shape, "data_offsets", offsets));
    }

    byte[] bytes() {
      byte[] json = Json.bytes(header);
      ByteBuffer file = ByteBuffer.allocate(Long.BYTES + json.length + values.position());
      return file.order(ByteOrder.LITTLE_ENDIAN)
          .putLong(json.length)
          .put(json)
          .put(values.flip())
          .array();
    }
  }
}
