package io.trainyard.engine.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.Words;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.archive.Nd4jArrayCodec;
import io.trainyard.engine.archive.StoredZipWriter;
import io.trainyard.engine.encoder.LoraAdapters;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ref.Reference;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads model files. A model file is an uncompressed zip that plain DL4J can open, with
 * further entries for the provenance, the class names, a README, trees and the assessment. If the
 * model has several networks, DL4J opens the first, and no optimizer state is stored. The same
 * model always gives the same bytes. Thread-safe.
 */
public final class ModelFile {
  static final String CONFIGURATION = "configuration.json";
  static final String COEFFICIENTS = "coefficients.bin";
  static final String UPDATER_STATE = "updaterState.bin";
  static final String ADAPTERS = "adapters.bin";
  static final String PROVENANCE = "provenance.json";
  static final String LABELS = "labels.txt";
  static final String FAMILIARITY = "familiarity.json";
  static final String ASSESSMENT = "assessment.json";
  static final String README = "README.md";

  private ModelFile() {}

  /** Writes the file without closing the stream, and without a copy of the network. */
  public static void write(TrainedModel model, OutputStream to) throws IOException {
    try {
      StoredZipWriter zip = new StoredZipWriter(to);
      zip.add(CONFIGURATION, model.network().dl4jConfigurationJson());
      addArrays(model.networks(), model.adapters(), zip);
      TreeEntries.write(model.trees(), zip);
      zip.add(PROVENANCE, Json.bytes(model.provenance()));
      zip.add(LABELS, lines(model.provenance().labels()));
      Optional<JsonNode> assessment =
          model.assessment() == null
              ? Optional.empty()
              : Optional.of(Json.tree(model.assessment()));
      zip.add(
          README, ModelReadme.of(model.provenance()) + ModelReadme.end(entries(model), assessment));
      if (model.familiarity() != null) {
        zip.add(FAMILIARITY, Json.bytes(model.familiarity()));
      }
      if (model.assessment() != null) {
        zip.add(ASSESSMENT, model.assessment());
      }
      zip.finish();
    } finally {
      // The arrays are native memory, which is freed once the network is unreachable.
      Reference.reachabilityFence(model);
    }
  }

  private static Set<String> entries(TrainedModel model) {
    Set<String> entries = new HashSet<>(ModelFileEntries.arrays(model.provenance()));
    entries.addAll(TreeEntries.of(model.trees()).keySet());
    if (model.assessment() != null) {
      entries.add(ASSESSMENT);
    }
    if (model.familiarity() != null) {
      entries.add(FAMILIARITY);
    }
    return entries;
  }

  private static void addArrays(
      List<Network> networks, @Nullable LoraAdapters adapters, StoredZipWriter zip)
      throws IOException {
    for (int i = 0; i < networks.size(); i++) {
      FloatArray parameters = networks.get(i).liveParameters();
      zip.add(coefficients(i), out -> Nd4jArrayCodec.write(parameters, out));
    }
    if (adapters != null) {
      zip.add(ADAPTERS, out -> Nd4jArrayCodec.write(adapters.values(), out));
    } else if (networks.size() == 1) {
      FloatArray optimizerState = networks.get(0).liveState().optimizerState();
      if (optimizerState.length() > 0) {
        zip.add(UPDATER_STATE, out -> Nd4jArrayCodec.write(optimizerState, out));
      }
    }
  }

  /** Returns the name of the entry with a network's parameters. Networks count from 0. */
  static String coefficients(int network) {
    return network == 0 ? COEFFICIENTS : "coefficients-" + (network + 1) + ".bin";
  }

  private static String lines(List<String> labels) {
    return labels.stream().map(label -> Words.safe(label) + "\n").collect(Collectors.joining());
  }

  /**
   * Reads an untrusted file, without the optimizer's state. It deserializes no Java objects and
   * loads no class that the file names: it builds a new network from the validated provenance, and
   * copies only arrays that have the expected length and finite values.
   *
   * @throws InvalidModelException if it is not a valid model file
   */
  public static TrainedModel readForPrediction(Path file) throws IOException {
    return ModelFileReader.read(file, zip -> new ModelFileReader(zip).forPrediction());
  }

  /** Reads and validates the state of one network, counted from 0, without building the network. */
  public static NetworkState readState(Path file, int network) throws IOException {
    return ModelFileReader.read(file, zip -> new ModelFileReader(zip).state(network));
  }

  /** Reads the provenance, and nothing else of the file. */
  public static ModelProvenance readProvenance(Path file) throws IOException {
    return ModelFileReader.read(file, zip -> new ModelFileReader(zip).provenance());
  }

  /** Reads the LoRA adapters, or returns null if the model is not fine-tuned. */
  public static @Nullable LoraAdapters readAdapters(Path file) throws IOException {
    return ModelFileReader.read(
            file, zip -> Optional.ofNullable(new ModelFileReader(zip).adapters()))
        .orElse(null);
  }

  /** Reads the assessment, if there is one, and nothing else of the file. */
  public static <T> Optional<T> readAssessment(Path file, Class<T> type) throws IOException {
    return ModelFileReader.read(file, zip -> ModelFileReader.json(zip, ASSESSMENT, type));
  }

  /**
   * Validates a file like {@link #readForPrediction}, but builds no network and streams the arrays.
   *
   * @return the provenance that the file states
   */
  public static ModelProvenance check(Path file) throws IOException {
    return ModelFileReader.read(file, zip -> new ModelFileReader(zip).check());
  }

  /**
   * Reads the provenance and the parameters like {@link #readForPrediction}, but builds no network.
   * The parameters are mapped from a deleted temporary file, so they take no space in the heap.
   */
  public static ModelParameters readParameters(Path file) throws IOException {
    return ModelFileReader.read(file, zip -> new ModelFileReader(zip).parameters());
  }

  /** Reads like {@link #readForPrediction}, but returns a small MLP as a {@link HeapModel}. */
  public static PredictingModel readToServe(Path file) throws IOException {
    return ModelFileReader.read(file, zip -> new ModelFileReader(zip).toServe());
  }
}
