package io.trainyard.engine.extension.sound.export;

import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.engine.encoder.SoundEmbedding;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.export.KindExport;
import io.trainyard.engine.export.OnnxInputs;
import io.trainyard.engine.export.Templates;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.io.IOException;
import java.util.List;

/** Exports a model of sounds. The input has the samples of clips of any length. */
public record SoundExport(SoundEmbedding embedding) implements KindExport, OnnxInputs {
  public static final String NAME = "samples";

  /** Every model of sounds has an embedding, so these templates need no README of their own. */
  @Override
  public Templates readme() {
    return templates();
  }

  @Override
  public OnnxInputs onnx() {
    return this;
  }

  @Override
  public Templates templates() {
    return Templates.beside(SoundExport.class)
        .with("argument", " CLIP.wav")
        .with("seconds", (double) embedding.samples() / SoundPreparation.RATE);
  }

  @Override
  public String addTo(OnnxGraph graph, WeightsSource weights) throws IOException {
    String clips = graph.input(NAME, TensorType.FLOAT, List.of(OnnxGraph.ANY_LENGTH));
    return embedding.addTo(graph, clips, weights);
  }
}
