package io.trainyard.engine.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.archive.ZipDirectorySize;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.archive.InvalidArchiveException;
import io.trainyard.engine.archive.Nd4jArrayCodec;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UTFDataFormatException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Reads one untrusted model file. */
final class ModelFileReader {
  /** The provenance describes each column of a table, which can have many thousands. */
  private static final int MAX_JSON_BYTES = 16 << 20;

  private static final int MAX_ENTRIES = 6;
  private static final Set<String> ENTRY_NAMES =
      Set.of(
          ModelFile.CONFIGURATION,
          ModelFile.COEFFICIENTS,
          ModelFile.UPDATER_STATE,
          ModelFile.PROVENANCE,
          ModelFile.LABELS,
          ModelFile.README);

  private static final int MAX_DIRECTORY_BYTES = 1 << 16;

  private final Path file;

  ModelFileReader(Path file) {
    this.file = file;
  }

  TrainedModel read(boolean toLearnOn) throws IOException {
    return withTypedErrors(zip -> read(zip, toLearnOn));
  }

  ModelProvenance check() throws IOException {
    return withTypedErrors(ModelFileReader::check);
  }

  ModelParameters readParameters() throws IOException {
    return withTypedErrors(
        zip -> {
          ModelProvenance provenance = provenance(zip);
          int parameters = Math.toIntExact(layout(provenance).parameters());
          return new ModelParameters(provenance, mapped(zip, parameters));
        });
  }

  /** The values are the last bytes of the entry. */
  private static ByteBuffer mapped(ZipFile zip, int parameters) throws IOException {
    Path copy = Files.createTempFile("trainyard-parameters", ".bin");
    try (InputStream in = open(zip, ModelFile.COEFFICIENTS, parameters)) {
      Files.copy(in, copy, StandardCopyOption.REPLACE_EXISTING);
      try (FileChannel channel =
          FileChannel.open(copy, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
        long bytes = (long) parameters * Float.BYTES;
        return littleEndian(
            channel.map(FileChannel.MapMode.READ_WRITE, channel.size() - bytes, bytes));
      }
    } finally {
      Files.delete(copy);
    }
  }

  private static ByteBuffer littleEndian(ByteBuffer floats) {
    for (int at = 0; at < floats.limit(); at += Float.BYTES) {
      floats.putInt(at, Integer.reverseBytes(floats.getInt(at)));
    }
    return floats.order(ByteOrder.LITTLE_ENDIAN);
  }

  @FunctionalInterface
  private interface Reading<T> {
    T read(ZipFile zip) throws IOException;
  }

  /** Turns every exception about the file's content into an {@link InvalidModelException}. */
  private <T> T withTypedErrors(Reading<T> reading) throws IOException {
    // Checked first, because ZipFile reads the whole directory into memory.
    if (ZipDirectorySize.of(file).orElse(0) > MAX_DIRECTORY_BYTES) {
      throw new InvalidModelException("has many more entries than a model");
    }
    try (ZipFile zip = new ZipFile(file.toFile())) {
      checkEntries(zip);
      return reading.read(zip);
    } catch (ZipException e) {
      throw new InvalidModelException("is not a zip file or is damaged", e);
    } catch (InvalidArchiveException e) {
      throw new InvalidModelException(e.fault(), e);
    } catch (EOFException | UTFDataFormatException e) {
      throw new InvalidModelException("has a malformed array", e);
    }
  }

  private static ModelProvenance check(ZipFile zip) throws IOException {
    ModelProvenance provenance = provenance(zip);
    NetworkLayout layout = layout(provenance);
    int parameters = Math.toIntExact(layout.parameters());
    checkClasses(configuration(zip), layout, provenance);
    try (InputStream in = open(zip, ModelFile.COEFFICIENTS, parameters)) {
      Nd4jArrayCodec.check(ModelFile.COEFFICIENTS, in, parameters);
    }
    if (zip.getEntry(ModelFile.UPDATER_STATE) != null) {
      int moments = provenance.optimizerStateSize();
      try (InputStream in = open(zip, ModelFile.UPDATER_STATE, moments)) {
        Nd4jArrayCodec.check(ModelFile.UPDATER_STATE, in, moments);
      }
    }
    return provenance;
  }

  private static TrainedModel read(ZipFile zip, boolean toLearnOn) throws IOException {
    ModelProvenance provenance = provenance(zip);
    NetworkLayout layout = layout(provenance);
    checkClasses(configuration(zip), layout, provenance);
    if (!toLearnOn) {
      return TrainedModel.forPrediction(provenance, parameters -> readInto(parameters, zip));
    }
    Network network = Network.initialise(layout, provenance.hyperparameters());
    network.restore(state(zip, provenance));
    return new TrainedModel(network, provenance);
  }

  /** Reads what learning changes, without a network, which would take as much memory again. */
  NetworkState readState() throws IOException {
    return withTypedErrors(
        zip -> {
          ModelProvenance provenance = provenance(zip);
          checkClasses(configuration(zip), layout(provenance), provenance);
          return state(zip, provenance);
        });
  }

  private static void readInto(FloatArray parameters, ZipFile zip) throws IOException {
    try (InputStream in = open(zip, ModelFile.COEFFICIENTS, parameters.length())) {
      Nd4jArrayCodec.readInto(parameters, ModelFile.COEFFICIENTS, in);
    }
  }

  private static NetworkState state(ZipFile zip, ModelProvenance provenance) throws IOException {
    int parameters = Math.toIntExact(provenance.layout().parameters());
    FloatArray coefficients = array(zip, ModelFile.COEFFICIENTS, parameters);
    FloatArray updater =
        zip.getEntry(ModelFile.UPDATER_STATE) == null
            ? FloatArray.of(new float[0])
            : array(zip, ModelFile.UPDATER_STATE, provenance.optimizerStateSize());
    return new NetworkState(coefficients, updater, provenance.iterations(), provenance.epochs());
  }

  private static void checkEntries(ZipFile zip) {
    List<String> names = zip.stream().limit(MAX_ENTRIES + 1).map(ZipEntry::getName).toList();
    for (String name : names) {
      if (!ENTRY_NAMES.contains(name)) {
        throw new InvalidModelException("has the unknown entry \"" + Words.printable(name) + "\"");
      }
    }
    if (new HashSet<>(names).size() != names.size()) {
      throw new InvalidModelException("has a duplicate entry");
    }
    for (String name :
        List.of(ModelFile.PROVENANCE, ModelFile.CONFIGURATION, ModelFile.COEFFICIENTS)) {
      if (!names.contains(name)) {
        throw new InvalidModelException("lacks the entry " + name);
      }
    }
  }

  private static ModelProvenance provenance(ZipFile zip) throws IOException {
    byte[] json = text(zip, ModelFile.PROVENANCE);
    try {
      ModelProvenance provenance = Json.readStrict(json, ModelProvenance.class);
      if (provenance.iterations() < 0 || provenance.epochs() < 0) {
        throw new InvalidModelException("has a negative number of epochs or iterations");
      }
      return provenance;
    } catch (com.fasterxml.jackson.core.JacksonException e) {
      throw new InvalidModelException("has a provenance that cannot be read", e);
    }
  }

  private static NetworkLayout layout(ModelProvenance provenance) {
    try {
      return provenance.layout();
    } catch (TrainyardException | IllegalArgumentException | ArithmeticException e) {
      throw new InvalidModelException("describes an impossible network: " + e.getMessage(), e);
    }
  }

  private static JsonNode configuration(ZipFile zip) throws IOException {
    try {
      return Json.tree(text(zip, ModelFile.CONFIGURATION));
    } catch (com.fasterxml.jackson.core.JacksonException e) {
      throw new InvalidModelException("has a configuration that cannot be read", e);
    }
  }

  /**
   * The network is never built from the file's configuration, but a configuration that names other
   * classes is rejected.
   */
  private static void checkClasses(
      JsonNode configuration, NetworkLayout layout, ModelProvenance provenance) throws IOException {
    String own = NetworkConfiguration.of(layout, provenance.hyperparameters()).toJson();
    Set<String> known = classes(Json.tree(own.getBytes(StandardCharsets.UTF_8)));
    for (String named : classes(configuration)) {
      if (!known.contains(named)) {
        throw new InvalidModelException(
            "names a class that its network does not use, \"" + Words.printable(named) + "\"");
      }
    }
  }

  private static Set<String> classes(JsonNode configuration) {
    Set<String> classes = new HashSet<>();
    collect(configuration, classes);
    return classes;
  }

  private static void collect(JsonNode node, Set<String> classes) {
    JsonNode named = node.get("@class");
    if (named != null) {
      classes.add(named.asText());
    }
    node.forEach(child -> collect(child, classes));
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

  private static FloatArray array(ZipFile zip, String name, int length) throws IOException {
    try (InputStream in = open(zip, name, length)) {
      return Nd4jArrayCodec.read(name, in, length);
    }
  }

  private static InputStream open(ZipFile zip, String name, int length) throws IOException {
    ZipEntry entry = zip.getEntry(name);
    if (entry.getSize() != Nd4jArrayCodec.encodedLength(length)) {
      throw new InvalidModelException(
          "has " + name + " with a size that does not fit its network's " + length + " numbers");
    }
    return new BufferedInputStream(zip.getInputStream(entry), 1 << 16);
  }
}
