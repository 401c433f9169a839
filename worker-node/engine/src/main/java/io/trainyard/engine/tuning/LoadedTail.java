package io.trainyard.engine.tuning;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.encoder.LoraAdapters;
import io.trainyard.engine.encoder.SplitEncoder;
import io.trainyard.engine.graph.Parameter;
import io.trainyard.engine.graph.SafetensorsFile;
import io.trainyard.simd.transformer.LayerNorm;
import io.trainyard.simd.transformer.LoraLinear;
import io.trainyard.simd.transformer.Transformer;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** The tail of an encoder as a {@link Transformer}, whose frozen weights are outside the heap. */
final class LoadedTail implements AutoCloseable {
  private final List<FloatArray> memory = new ArrayList<>();
  private final Transformer transformer;

  /**
   * @param adapterOffset the index of the first adapter among the parameters
   */
  LoadedTail(SplitEncoder encoder, SafetensorsFile file, int adapterOffset) {
    SplitEncoder.Tail tail = encoder.tail();
    List<LayerNorm> norms =
        tail.norms().stream()
            .map(name ->
                new LayerNorm(
                    file.read(name + ".weight"), file.read(name + ".bias"), tail.epsilon()))
            .toList();
    try {
      transformer =
          new Transformer(
              tail.style(), tail.heads(), loadLinears(encoder, file, adapterOffset), norms);
    } catch (RuntimeException | OutOfMemoryError e) {
      close();
      throw e;
    }
  }

  private List<LoraLinear> loadLinears(
      SplitEncoder encoder, SafetensorsFile file, int adapterOffset) {
    List<LoraLinear> linears = new ArrayList<>();
    Map<String, String> scales = encoder.tail().scales();
    int offset = adapterOffset;
    for (Parameter factor : LoraAdapters.parametersOf(encoder.encoder())) {
      if (factor.name().endsWith(LoraAdapters.DOWN)) {
        String name = factor.name().replace(LoraAdapters.DOWN, "");
        float[] bias = file.read(name + ".bias");
        float[] scale = scales.containsKey(name) ? file.read(scales.get(name)) : ones(bias.length);
        linears.add(
            new LoraLinear(file.read(name + ".weight"), bias, scale, offset, this::allocate));
      }
      offset += factor.size();
    }
    return linears;
  }

  private static float[] ones(int length) {
    float[] ones = new float[length];
    Arrays.fill(ones, 1);
    return ones;
  }

  private FloatBuffer allocate(int length) {
    FloatArray array = FloatArray.outsideHeap(length);
    memory.add(array);
    return array.buffer();
  }

  /** Throws after {@link #close}, because a pass would read freed memory. */
  Transformer transformer() {
    if (memory.isEmpty()) {
      throw new IllegalStateException("the encoder is closed");
    }
    return transformer;
  }

  @Override
  public void close() {
    memory.forEach(FloatArray::release);
    memory.clear();
  }
}
