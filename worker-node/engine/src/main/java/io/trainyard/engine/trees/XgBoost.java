package io.trainyard.engine.trees;

import io.trainyard.engine.natives.LoadFailure;
import io.trainyard.engine.natives.VisualCppRuntime;
import java.util.Map;
import java.util.Optional;
import ml.dmlc.xgboost4j.java.XGBoostJNI;
import org.jspecify.annotations.Nullable;

/**
 * Rows in the memory of XGBoost (Chen and Guestrin, 2016), and the trees that grow on them. It
 * calls the library's C API, because its class Booster needs Kryo and Hadoop. For one thread.
 */
public final class XgBoost implements AutoCloseable {
  private static final @Nullable LoadFailure FAILURE = load();

  private final long[] matrix = new long[1];

  /** Copies the inputs, row by row. */
  XgBoost(float[] inputs, int rows) {
    check(XGBoostJNI.XGDMatrixCreateFromMat(inputs, rows, inputs.length / rows, Float.NaN, matrix));
  }

  /** Why the native library cannot be loaded; empty if it is. */
  public static Optional<LoadFailure> whyUnavailable() {
    return Optional.ofNullable(FAILURE);
  }

  private static @Nullable LoadFailure load() {
    try {
      VisualCppRuntime.load();
      XGBoostJNI.XGBGetLastError();
      return null;
    } catch (LinkageError e) {
      return LoadFailure.of(e);
    }
  }

  /** Sets what each row has, such as its "label" or "weight". */
  void set(String field, float[] values) {
    check(XGBoostJNI.XGDMatrixSetFloatInfo(matrix[0], field, values));
  }

  Booster booster(Map<String, Object> settings) {
    return new Booster(settings);
  }

  /** Trees that grow one by one. */
  final class Booster implements AutoCloseable {
    private final long[] handle = new long[1];
    private int rounds;

    private Booster(Map<String, Object> settings) {
      check(XGBoostJNI.XGBoosterCreate(matrix, handle));
      settings.forEach(
          (name, value) -> check(XGBoostJNI.XGBoosterSetParam(handle[0], name, value.toString())));
    }

    void grow() {
      check(XGBoostJNI.XGBoosterUpdateOneIter(handle[0], rounds++, matrix[0]));
    }

    byte[] json() {
      byte[][] json = new byte[1][];
      check(XGBoostJNI.XGBoosterSaveModelToBuffer(handle[0], "json", json));
      return json[0];
    }

    @Override
    public void close() {
      check(XGBoostJNI.XGBoosterFree(handle[0]));
    }
  }

  @Override
  public void close() {
    check(XGBoostJNI.XGDMatrixFree(matrix[0]));
  }

  private static void check(int status) {
    if (status != 0) {
      throw new IllegalStateException("XGBoost: " + XGBoostJNI.XGBGetLastError());
    }
  }
}
