package io.trainyard.engine.model;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Estimate;
import io.trainyard.data.archive.ZipDirectorySize;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.archive.InvalidArchiveException;
import io.trainyard.engine.archive.Nd4jArrayCodec;
import io.trainyard.engine.encoder.LoraAdapters;
import io.trainyard.engine.model.trees.BlendedTrees;
import io.trainyard.engine.novelty.NoveltyDetector;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UTFDataFormatException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** Reads the entries of one untrusted model file. */
final class ModelFileReader {
  /** The provenance describes each column of a table, which can have many thousands. */
  private static final int MAX_JSON_BYTES = 16 << 20;

  private static final int MAX_DIRECTORY_BYTES = 1 << 16;

  private final ZipFile zip;
  private final ModelProvenance provenance;

  /** Reads the provenance, which says what the other entries must contain. */
  ModelFileReader(ZipFile zip) throws IOException {
    this.zip = zip;
    try {
      this.provenance = Json.readStrict(text(zip, ModelFile.PROVENANCE), ModelProvenance.class);
    } catch (JacksonException e) {
      throw new InvalidModelException("has a provenance that cannot be read", e);
    }
    if (provenance.iterations() < 0 || provenance.epochs() < 0) {
      throw new InvalidModelException("has a negative number of epochs or iterations");
    }
    ModelFileEntries.checkNetworks(zip, provenance);
  }

  ModelProvenance provenance() {
    return provenance;
  }

  PredictingModel toServe() throws IOException {
    int parameters = Math.toIntExact(layout().parameterCount());
    if (!HeapModel.supports(provenance)) {
      return forPrediction();
    }
    List<float[]> networks = new ArrayList<>();
    for (String entry : ModelFileEntries.coefficients(provenance)) {
      networks.add(array(entry, parameters).toArray());
    }
    return new HeapModel(
        provenance, networks, TreeEntries.read(zip, provenance), familiarity(), adapters());
  }

  @Nullable LoraAdapters adapters() throws IOException {
    Optional<Encoder> encoder = provenance.tunedEncoder();
    return encoder.isEmpty()
        ? null
        : new LoraAdapters(
            encoder.get(), array(ModelFile.ADAPTERS, provenance.adapterParameterCount()));
  }

  ModelParameters parameters() throws IOException {
    int parameters = Math.toIntExact(layout().parameterCount());
    List<ByteBuffer> networks = new ArrayList<>();
    for (String entry : ModelFileEntries.coefficients(provenance)) {
      networks.add(mapped(entry, parameters));
    }
    List<BlendedTrees> trees = TreeEntries.read(zip, provenance);
    Estimate estimate =
        json(zip, ModelFile.ASSESSMENT, Assessment.class).map(Assessment::estimate).orElse(null);
    return new ModelParameters(provenance, networks, trees, familiarity(), null, estimate);
  }

  static <T> Optional<T> json(ZipFile zip, String entry, Class<T> type) throws IOException {
    if (zip.getEntry(entry) == null) {
      return Optional.empty();
    }
    try {
      return Optional.ofNullable(Json.readStrict(text(zip, entry), type));
    } catch (JacksonException e) {
      throw new InvalidModelException("has an unreadable " + entry, e);
    }
  }

  private @Nullable NoveltyDetector familiarity() throws IOException {
    Optional<NoveltyDetector> detector = json(zip, ModelFile.FAMILIARITY, NoveltyDetector.class);
    if (detector.isPresent()
        && !detector.get().fits(layout().itemShape(), provenance.kind().columns())) {
      throw new InvalidModelException(
          "has a " + ModelFile.FAMILIARITY + " of other items than its own");
    }
    return detector.orElse(null);
  }

  /** Maps an entry's parameters from a temporary file. They are the last bytes of the entry. */
  private ByteBuffer mapped(String entry, int parameters) throws IOException {
    Path copy = Files.createTempFile("trainyard-parameters", ".bin");
    // DELETE_ON_CLOSE is the only way to delete a mapped file on Windows.
    try (FileChannel channel =
            FileChannel.open(
                copy,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        InputStream in = open(entry, parameters)) {
      in.transferTo(Channels.newOutputStream(channel));
      long bytes = (long) parameters * Float.BYTES;
      return littleEndian(
          channel.map(FileChannel.MapMode.READ_WRITE, channel.size() - bytes, bytes));
    }
  }

  private static ByteBuffer littleEndian(ByteBuffer floats) {
    for (int at = 0; at < floats.limit(); at += Float.BYTES) {
      floats.putInt(at, Integer.reverseBytes(floats.getInt(at)));
    }
    return floats.order(ByteOrder.LITTLE_ENDIAN);
  }

  @FunctionalInterface
  interface Reading<T> {
    T read(ZipFile zip) throws IOException;
  }

  /** Turns every exception about the file's content into an {@link InvalidModelException}. */
  static <T> T read(Path file, Reading<T> reading) throws IOException {
    // This check comes first, because ZipFile reads the whole directory into memory.
    if (ZipDirectorySize.of(file).orElse(0) > MAX_DIRECTORY_BYTES) {
      throw new InvalidModelException("has many more entries than a model");
    }
    try (ZipFile zip = new ZipFile(file.toFile())) {
      ModelFileEntries.check(zip);
      return reading.read(zip);
    } catch (ZipException e) {
      throw new InvalidModelException("is not a zip file or is damaged", e);
    } catch (InvalidArchiveException e) {
      throw new InvalidModelException(e.fault(), e);
    } catch (EOFException | UTFDataFormatException e) {
      throw new InvalidModelException("has a malformed array", e);
    }
  }

  ModelProvenance check() throws IOException {
    int parameters = Math.toIntExact(layout().parameterCount());
    checkClasses();
    for (String entry : ModelFileEntries.coefficients(provenance)) {
      checkArray(entry, parameters);
    }
    if (zip.getEntry(ModelFile.UPDATER_STATE) != null) {
      checkArray(ModelFile.UPDATER_STATE, provenance.optimizerStateSize());
    }
    var _ = familiarity();
    TreeEntries.read(zip, provenance);
    adapters();
    return provenance;
  }

  TrainedModel forPrediction() throws IOException {
    NoveltyDetector detector = familiarity();
    checkClasses();
    List<BlendedTrees> trees = TreeEntries.read(zip, provenance);
    Iterator<String> entries = ModelFileEntries.arrays(provenance).iterator();
    TrainedModel model =
        TrainedModel.forPrediction(provenance, into -> readInto(into, entries.next()))
            .withTrees(trees);
    return detector == null ? model : model.with(detector);
  }

  private void readInto(FloatArray parameters, String entry) throws IOException {
    try (InputStream in = open(entry, parameters.length())) {
      Nd4jArrayCodec.readInto(parameters, entry, in);
    }
  }

  /** Reads a network's state without building the network, which would double the memory. */
  NetworkState state(int network) throws IOException {
    checkClasses();
    Objects.checkIndex(network, provenance.networkCount());
    int parameters = Math.toIntExact(provenance.layout().parameterCount());
    FloatArray coefficients = array(ModelFile.coefficients(network), parameters);
    LoraAdapters adapters = adapters();
    if (adapters != null) {
      coefficients = FloatArray.joined(List.of(coefficients, adapters.values()));
    }
    FloatArray optimizerState =
        network > 0 || zip.getEntry(ModelFile.UPDATER_STATE) == null
            ? FloatArray.of(new float[0])
            : array(ModelFile.UPDATER_STATE, provenance.optimizerStateSize());
    return new NetworkState(
        coefficients, optimizerState, provenance.iterations(), provenance.epochs());
  }

  private NetworkLayout layout() {
    try {
      return provenance.layout();
    } catch (TrainyardException | IllegalArgumentException | ArithmeticException e) {
      throw new InvalidModelException("describes an impossible network: " + e.getMessage(), e);
    }
  }

  private JsonNode configuration() throws IOException {
    try {
      return Json.tree(text(zip, ModelFile.CONFIGURATION));
    } catch (JacksonException e) {
      throw new InvalidModelException("has a configuration that cannot be read", e);
    }
  }

  /**
   * Rejects a DL4J configuration that names unexpected Java classes. Trainyard itself never builds
   * a network from the file's configuration, but plain DL4J does.
   */
  private void checkClasses() throws IOException {
    JsonNode configuration = configuration();
    String own = NetworkConfiguration.of(layout(), provenance.hyperparameters()).toJson(0, 0);
    List<String> known = Json.tree(own.getBytes(StandardCharsets.UTF_8)).findValuesAsText("@class");
    for (String named : configuration.findValuesAsText("@class")) {
      if (!known.contains(named)) {
        throw new InvalidModelException(
            "names a class that its network does not use, \"" + Words.printable(named) + "\"");
      }
    }
  }

  private static byte[] text(ZipFile zip, String name) throws IOException {
    try (InputStream in = zip.getInputStream(zip.getEntry(name))) {
      byte[] text = in.readNBytes(MAX_JSON_BYTES + 1);
      if (text.length > MAX_JSON_BYTES) {
        throw new InvalidModelException(
            "has a " + name + " of more than " + MAX_JSON_BYTES + " bytes");
      }
      return text;
    }
  }

  private FloatArray array(String name, int length) throws IOException {
    try (InputStream in = open(name, length)) {
      return Nd4jArrayCodec.read(name, in, length);
    }
  }

  private void checkArray(String name, int length) throws IOException {
    try (InputStream in = open(name, length)) {
      Nd4jArrayCodec.check(name, in, length);
    }
  }

  private InputStream open(String name, int length) throws IOException {
    ZipEntry entry = zip.getEntry(name);
    if (entry.getSize() != Nd4jArrayCodec.encodedLength(length)) {
      throw new InvalidModelException(
          "has " + name + " with a size that does not fit its network's " + length + " numbers");
    }
    return new BufferedInputStream(zip.getInputStream(entry), 1 << 16);
  }
}
