package io.trainyard.engine.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.export.KindExport;
import io.trainyard.engine.export.OnnxInputs;
import io.trainyard.engine.export.OnnxRefusedException;
import io.trainyard.engine.export.Templates;
import io.trainyard.engine.model.ModelParameters;
import io.trainyard.engine.model.ModelProvenance;
import java.io.ByteArrayOutputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class OnnxRefusalTest {
  private static final String SENTENCE = "Models of sounds cannot be exported to ONNX.";

  private static final class Sounds implements KindExport {
    @Override
    public Templates readme() {
      return Templates.beside(Sounds.class);
    }

    @Override
    public OnnxInputs onnx() {
      throw new OnnxRefusedException(SENTENCE);
    }
  }

  @Test
  void aKindRefusesWithItsSentenceBeforeAnythingIsWritten() {
    ModelProvenance provenance =
        TrainedSamples.provenance(
            ModelType.MLP, ItemShape.of(4), 2, null, Hyperparameters.of(1, 16, 0.001, 7L));
    ModelParameters model = new ModelParameters(provenance, List.of(), List.of(), null, null, null);
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    assertThatThrownBy(() -> OnnxPackage.write(model, new Sounds(), TrainedSamples.NO_WEIGHTS, out))
        .isInstanceOf(TrainyardException.class)
        .hasMessage(SENTENCE);
    assertThat(out.size()).isZero();
  }
}
