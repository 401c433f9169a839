package io.trainyard.engine.onnx;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.ModelParameters;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.trees.BlendedTrees;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class OnnxMemoryTest {
  @Test
  void writesALargeLayerWithoutCopyingItToTheHeap() throws IOException {
    ModelProvenance provenance =
        TrainedSamples.provenance(
            ModelType.MLP,
            ItemShape.of(128, 128, 3),
            10,
            null,
            Hyperparameters.of(1, 16, 0.001, 7L));
    int bytes = Math.toIntExact(provenance.layout().parameterCount() * Float.BYTES);
    ModelParameters model =
        new ModelParameters(
            provenance,
            List.of(ByteBuffer.allocateDirect(bytes)),
            List.of(BlendedTrees.NONE),
            null,
            null,
            null);
    // The first export also loads classes.
    allocatedByExport(model);

    assertThat(allocatedByExport(model)).isLessThan(bytes / 10);
  }

  private static long allocatedByExport(ModelParameters model) throws IOException {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    OnnxPackage.write(
        model,
        PicturePreparation.of(Fit.PAD),
        TrainedSamples.NO_WEIGHTS,
        OutputStream.nullOutputStream());
    return threads.getCurrentThreadAllocatedBytes() - before;
  }
}
