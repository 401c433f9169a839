package io.trainyard.engine.checkpoint;

import com.fasterxml.jackson.core.JacksonException;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.archive.InvalidArchiveException;
import io.trainyard.engine.archive.Nd4jArrayCodec;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.train.TrainingSnapshot;
import io.trainyard.system.file.Digests;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UTFDataFormatException;
import java.nio.charset.StandardCharsets;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;

/** Reads one untrusted checkpoint file from start to end. */
final class CheckpointReader {
  /** The header can be large: with 1,000 classes, the confusion matrix has a million cells. */
  private static final int MAX_HEADER_BYTES = 16 << 20;

  private static final int HASH_LENGTH = 64;

  private final ZipInputStream zip;
  private final long size;
  private final MessageDigest digest = Digests.sha256();

  private CheckpointReader(InputStream from, long size) {
    this.zip = new ZipInputStream(from);
    this.size = size;
  }

  TrainingCheckpoint readAll() throws IOException {
    CheckpointHeader header = header();
    int parameters = parameterCount(header);
    FloatArray coefficients = array(CheckpointFile.PARAMETERS, parameters);
    FloatArray optimizerState = array(CheckpointFile.OPTIMIZER_STATE, optimizerStateSize(header));
    FloatArray best = header.hasBest() ? array(CheckpointFile.BEST, parameters) : null;
    TrainingSnapshot.Folds folds =
        header.folds() == null
            ? null
            : new TrainingSnapshot.Folds(
                header.folds(),
                array(CheckpointFile.PREDICTIONS, length(header.predictionFloats())));
    checkHash();
    try {
      TrainingSnapshot state =
          TrainingSnapshot.of(coefficients, optimizerState, header.progress()).with(best, folds);
      return new TrainingCheckpoint(header.runId(), header.attempt(), header.provenance(), state);
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw new InvalidCheckpointException("contradicts itself: " + e.getMessage(), e);
    }
  }

  ModelProvenance validate() throws IOException {
    CheckpointHeader header = header();
    int parameters = parameterCount(header);
    check(CheckpointFile.PARAMETERS, parameters);
    check(CheckpointFile.OPTIMIZER_STATE, optimizerStateSize(header));
    if (header.hasBest()) {
      check(CheckpointFile.BEST, parameters);
    }
    if (header.folds() != null) {
      check(CheckpointFile.PREDICTIONS, length(header.predictionFloats()));
    }
    checkHash();
    return header.provenance();
  }

  TrainedModel readForPrediction() throws IOException {
    CheckpointHeader header = header();
    int parameters = parameterCount(header);
    if (header.provenance().networkCount() > 1 || header.provenance().adapterParameterCount() > 0) {
      return partsForPrediction(header.provenance(), parameters);
    }
    return TrainedModel.forPrediction(
        header.provenance(),
        into ->
            Nd4jArrayCodec.readInto(
                into, CheckpointFile.PARAMETERS, openArray(CheckpointFile.PARAMETERS, parameters)));
  }

  private TrainedModel partsForPrediction(ModelProvenance provenance, int parameters)
      throws IOException {
    if (parameters > NetworkLayout.MAX_TRAINABLE_PARAMETERS) {
      throw TrainedModel.tooLargeForPrediction();
    }
    FloatArray all = array(CheckpointFile.PARAMETERS, parameters);

    try {
      return TrainedModel.ofParameters(provenance, all);
    } finally {
      all.release();
    }
  }

  @FunctionalInterface
  interface Reading<T> {
    T read(CheckpointReader reader) throws IOException;
  }

  /** Turns every exception about the file's content into an {@link InvalidCheckpointException}. */
  static <T> T read(InputStream from, long size, Reading<T> reading) throws IOException {
    try {
      return reading.read(new CheckpointReader(from, size));
    } catch (InvalidArchiveException e) {
      throw new InvalidCheckpointException(e.fault(), e);
    } catch (ZipException e) {
      throw new InvalidCheckpointException("is damaged: " + e.getMessage(), e);
    } catch (EOFException | UTFDataFormatException e) {
      throw new InvalidCheckpointException("ends too soon or has a malformed array", e);
    }
  }

  private CheckpointHeader header() throws IOException {
    open(CheckpointFile.HEADER, MAX_HEADER_BYTES);
    byte[] json = hashed().readNBytes(MAX_HEADER_BYTES);
    try {
      CheckpointHeader header = Json.readStrict(json, CheckpointHeader.class);
      if (header == null) {
        throw new InvalidCheckpointException("has an empty " + CheckpointFile.HEADER);
      }
      if (!header.isKnownFormat()) {
        throw new InvalidCheckpointException("has the unknown format " + header.format());
      }
      checkKnown(header.provenance().hyperparameters());
      return header;
    } catch (JacksonException e) {
      throw new InvalidCheckpointException("has a malformed " + CheckpointFile.HEADER, e);
    }
  }

  private static void checkKnown(Hyperparameters hyperparameters) {
    try {
      hyperparameters.requireKnown();
    } catch (TrainyardException e) {
      throw new InvalidCheckpointException("is damaged: " + e.getMessage(), e);
    }
  }

  private static int optimizerStateSize(CheckpointHeader header) {
    return length(
        (long) header.provenance().networkCount() * header.provenance().optimizerStateSize());
  }

  private static int length(long floats) {
    if (floats > Integer.MAX_VALUE) {
      throw new InvalidCheckpointException("describes an array of " + floats + " numbers");
    }
    return (int) floats;
  }

  /** Returns the number of parameters of all networks and adapters together. */
  private static int parameterCount(CheckpointHeader header) {
    try {
      return Math.toIntExact(header.provenance().totalParameterCount());
    } catch (TrainyardException | IllegalArgumentException | ArithmeticException e) {
      throw new InvalidCheckpointException("describes an impossible network: " + e.getMessage(), e);
    }
  }

  private FloatArray array(String name, int length) throws IOException {
    return Nd4jArrayCodec.read(name, openArray(name, length), length);
  }

  private void check(String name, int length) throws IOException {
    Nd4jArrayCodec.check(name, openArray(name, length), length);
  }

  private InputStream openArray(String name, int length) throws IOException {
    long bytes = Nd4jArrayCodec.encodedLength(length);
    long stated = open(name, Long.MAX_VALUE);
    if (stated != bytes || stated > size) {
      throw new InvalidCheckpointException(
          "has " + name + " with a size that does not fit its network's " + length + " numbers");
    }
    return new BufferedInputStream(hashed(), 1 << 16);
  }

  private void checkHash() throws IOException {
    open(CheckpointFile.HASH, HASH_LENGTH);
    String stated = new String(zip.readNBytes(HASH_LENGTH), StandardCharsets.US_ASCII);
    if (!stated.equals(HexFormat.of().formatHex(digest.digest()))) {
      throw new InvalidCheckpointException("does not match its SHA-256");
    }
    if (zip.getNextEntry() != null) {
      throw new InvalidCheckpointException("has extra entries");
    }
  }

  /** Moves to the next entry, which must have this name, and returns its size. */
  private long open(String name, long maxBytes) throws IOException {
    ZipEntry entry = zip.getNextEntry();
    if (entry == null || !entry.getName().equals(name)) {
      throw new InvalidCheckpointException("lacks the entry " + name + " at its position");
    }
    if (entry.getMethod() != ZipEntry.STORED || entry.getSize() < 0 || entry.getSize() > maxBytes) {
      throw new InvalidCheckpointException("has " + name + ", which is compressed or too large");
    }
    return entry.getSize();
  }

  private InputStream hashed() {
    return new DigestInputStream(zip, digest);
  }
}
