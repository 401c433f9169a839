package io.trainyard.engine.checkpoint;

import io.trainyard.contract.codec.Json;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.archive.InvalidArchiveException;
import io.trainyard.engine.archive.Nd4jArrayCodec;
import io.trainyard.engine.archive.StoredZipWriter;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.train.TrainingSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The file format of a checkpoint: a zip with four to six entries in a fixed order, stored without
 * compression: the header as JSON, the parameters, the updater state (both as in a model file), the
 * parameters after the best epoch if they are to become the model, the held-out answers of folds,
 * and the SHA-256 of the others. With folds, an array has one fold after the other. The same
 * checkpoint always gives the same bytes. Thread-safe; does not need the maths library.
 */
public final class CheckpointFile {
  static final String HEADER = "checkpoint.json";
  static final String PARAMETERS = "coefficients.bin";
  static final String OPTIMIZER_STATE = "updaterState.bin";
  static final String BEST = "bestCoefficients.bin";
  static final String PREDICTIONS = "heldOutAnswers.bin";
  static final String HASH = "sha256.txt";

  private CheckpointFile() {}

  /**
   * Writes the file without closing the stream.
   *
   * @throws InvalidCheckpointException if a number is NaN or infinite, because no training can
   *     resume from it and this one is about to be reported as diverged; nothing has been written
   */
  public static void write(TrainingCheckpoint checkpoint, OutputStream to) throws IOException {
    NetworkState network = checkpoint.state().network();
    checkFinite(network);
    byte[] header = Json.bytes(CheckpointHeader.of(checkpoint));
    MessageDigest digest = sha256();
    StoredZipWriter zip = new StoredZipWriter(to);
    add(zip, HEADER, digest, out -> out.write(header));
    add(zip, PARAMETERS, digest, out -> Nd4jArrayCodec.write(network.parameters(), out));
    add(zip, OPTIMIZER_STATE, digest, out -> Nd4jArrayCodec.write(network.optimizerState(), out));
    FloatArray best = checkpoint.state().bestParameters();
    if (best != null) {
      add(zip, BEST, digest, out -> Nd4jArrayCodec.write(best, out));
    }
    TrainingSnapshot.Folds folds = checkpoint.state().folds();
    if (folds != null) {
      add(zip, PREDICTIONS, digest, out -> Nd4jArrayCodec.write(folds.predictions(), out));
    }
    zip.add(HASH, HexFormat.of().formatHex(digest.digest()));
    zip.finish();
  }

  /**
   * Reads an untrusted file. It deserializes no Java objects, builds no network, and allocates no
   * array larger than the file.
   *
   * @param size an upper limit for the file's size in bytes; limits how much is read into memory
   * @throws InvalidCheckpointException if it is not a valid, complete checkpoint
   */
  public static TrainingCheckpoint read(InputStream from, long size) throws IOException {
    return CheckpointReader.read(from, size, CheckpointReader::readAll);
  }

  /**
   * Validates a file like {@link #read(InputStream, long)}, but holds only a few numbers in memory.
   *
   * @return the provenance that the file states
   */
  public static ModelProvenance check(InputStream from, long size) throws IOException {
    return CheckpointReader.read(from, size, CheckpointReader::validate);
  }

  /**
   * Like {@link #read(InputStream, long)}, but reads only what predictions need. It does not reach
   * the file's SHA-256, so the caller must have verified the bytes.
   */
  public static TrainedModel readForPrediction(InputStream from, long size) throws IOException {
    return CheckpointReader.read(from, size, CheckpointReader::readForPrediction);
  }

  static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  private static void add(
      StoredZipWriter zip, String name, MessageDigest digest, StoredZipWriter.Content content)
      throws IOException {
    content.writeTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
    zip.add(name, content);
  }

  private static void checkFinite(NetworkState network) {
    try {
      Nd4jArrayCodec.checkFinite(PARAMETERS, network.parameters());
      Nd4jArrayCodec.checkFinite(OPTIMIZER_STATE, network.optimizerState());
    } catch (InvalidArchiveException e) {
      throw new InvalidCheckpointException(e.fault(), e);
    }
  }
}
