package io.trainyard.node.service;

import io.trainyard.contract.model.ModelList;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.model.Threshold;
import java.io.IOException;
import java.io.OutputStream;

/**
 * The trained models. A reference is a run id, a label, a model id, or a unique prefix of an id.
 * Blocking; failures are TrainyardExceptions.
 */
public interface Models {
  /** Returns a page of the models, newest first. */
  ModelList list(int limit, int offset);

  ModelView find(String model);

  /** Writes the model file. Each part is verified before it is written. */
  void copyTo(String model, OutputStream out) throws IOException;

  /**
   * Writes a zip with the content of the model file and the encoder in front of the network.
   *
   * @return false, with nothing written, if the network takes items as they are
   */
  boolean writeWithEncoder(String model, OutputStream out) throws IOException;

  /**
   * Writes a copy of the model file that has nothing of single items.
   *
   * @return false, with nothing written, if the file itself has nothing of them
   */
  boolean writeWithoutItems(String model, OutputStream out) throws IOException;

  /** Writes a zip with the model in ONNX format and a page that shows how to use it. */
  void writeOnnx(String model, OutputStream out) throws IOException;

  void remove(String model);

  /** Labels this model. A label belongs to one model, so another model loses it. */
  ModelView label(String model, String label);

  /** Removes the label from this model; does nothing if the model does not have it. */
  ModelView unlabel(String model, String label);

  /** Stores the threshold with a model of two classes. */
  ModelView setThreshold(String model, Threshold threshold);
}
