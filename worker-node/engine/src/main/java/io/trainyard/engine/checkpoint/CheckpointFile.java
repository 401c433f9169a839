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
import io.trainyard.system.file.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * Writes and reads checkpoint files. The same checkpoint always gives the same bytes. This class is
 * thread-safe, and needs the native libraries only to build a network. A file is an uncompressed
 * zip with these entries, in this order:
 *
 * <ol>
 *   <li>the {@link CheckpointHeader} as JSON;
 *   <li>the parameters, encoded as in a model file; with folds, one fold after the other;
 *   <li>the optimizer's state;
 *   <li>the best epoch's parameters, if they are to become the model;
 *   <li>the out-of-fold predictions, if there are folds;
 *   <li>the SHA-256 of the other entries.
 * </ol>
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
   * @throws InvalidCheckpointException if a value is NaN or infinite, in which case nothing is
   *     written; the training is then about to be reported as diverged
   */
  public static void write(TrainingCheckpoint checkpoint, OutputStream to) throws IOException {
    NetworkState network = checkpoint.state().network();
    checkFinite(network);
    byte[] header = Json.bytes(CheckpointHeader.of(checkpoint));
    MessageDigest digest = Digests.sha256();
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
   * Validates a file like {@link #read(InputStream, long)}, but only streams the arrays.
   *
   * @return the provenance that the file states
   */
  public static ModelProvenance check(InputStream from, long size) throws IOException {
    return CheckpointReader.read(from, size, CheckpointReader::validate);
  }

  /**
   * Reads only what predictions need. It does not reach the file's SHA-256, so the caller must have
   * verified the bytes.
   */
  public static TrainedModel readForPrediction(InputStream from, long size) throws IOException {
    return CheckpointReader.read(from, size, CheckpointReader::readForPrediction);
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
