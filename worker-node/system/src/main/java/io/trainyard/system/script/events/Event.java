package io.trainyard.system.script.events;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A {@code tensorflow.Event}, with the field numbers of TensorBoard's {@code .proto} files. */
record Event(ProtoMessage message) {
  private static final int WALL_TIME = 1;
  private static final int STEP = 2;
  private static final int GRAPH_DEF = 4;
  private static final int SUMMARY = 5;
  private static final int SESSION_LOG = 7;
  private static final int SESSION_STATUS = 1;
  private static final int SESSION_START = 1;
  private static final int SUMMARY_VALUE = 1;

  static Event parse(byte[] bytes) throws IOException {
    return new Event(new ProtoMessage(bytes));
  }

  /** Milliseconds since 1970. */
  long at() throws IOException {
    return Math.max(0, Math.round(message.float64(WALL_TIME) * 1_000));
  }

  long step() throws IOException {
    return Math.max(0, message.int64(STEP));
  }

  boolean hasGraph() {
    return message.has(GRAPH_DEF);
  }

  /** Whether the training starts again at this step, which voids earlier events from there on. */
  boolean isRestart() throws IOException {
    return message.has(SESSION_LOG)
        && message.message(SESSION_LOG).int64(SESSION_STATUS) == SESSION_START;
  }

  List<Value> values() throws IOException {
    return message.message(SUMMARY).messages(SUMMARY_VALUE).stream().map(Value::new).toList();
  }

  /** A {@code tensorflow.Summary.Value}. */
  record Value(ProtoMessage message) {
    static final int SIMPLE_VALUE = 2;
    static final int IMAGE = 4;
    static final int HISTOGRAM = 5;
    static final int AUDIO = 6;
    static final int TENSOR = 8;
    static final int ENCODED_IMAGE = 4;
    static final String HPARAMS_TAG = "_hparams_/";

    private static final int TAG = 1;
    private static final int METADATA = 9;
    private static final int PLUGIN_DATA = 1;
    private static final int PLUGIN_NAME = 1;
    private static final int PLUGIN_CONTENT = 2;
    private static final int SESSION_START_INFO = 3;
    private static final int SESSION_HPARAMS = 1;
    private static final int ENTRY_KEY = 1;
    private static final int ENTRY_VALUE = 2;
    private static final int NUMBER_VALUE = 2;
    private static final int STRING_VALUE = 3;
    private static final int BOOL_VALUE = 4;

    String tag() {
      return message.string(TAG);
    }

    /** Returns the name of TensorBoard's plugin. Only the first event of a tag must have it. */
    Optional<String> plugin() throws IOException {
      return Optional.of(pluginData().string(PLUGIN_NAME)).filter(name -> !name.isEmpty());
    }

    /** Returns the hyperparameters in a value whose tag begins with {@link #HPARAMS_TAG}. */
    Map<String, String> hyperparameters() throws IOException {
      Map<String, String> settings = new LinkedHashMap<>();
      ProtoMessage session = pluginData().message(PLUGIN_CONTENT).message(SESSION_START_INFO);
      for (ProtoMessage entry : session.messages(SESSION_HPARAMS)) {
        settings.put(entry.string(ENTRY_KEY), text(entry.message(ENTRY_VALUE)));
      }
      return settings;
    }

    private ProtoMessage pluginData() throws IOException {
      return message.message(METADATA).message(PLUGIN_DATA);
    }

    /** A {@code google.protobuf.Value} has no integers, so a batch size arrives as 32.0. */
    private static String text(ProtoMessage value) throws IOException {
      if (value.has(NUMBER_VALUE)) {
        double number = value.float64(NUMBER_VALUE);
        return Double.isFinite(number)
            ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
            : Double.toString(number);
      }
      return value.has(BOOL_VALUE)
          ? Boolean.toString(value.int64(BOOL_VALUE) != 0)
          : value.string(STRING_VALUE);
    }
  }
}
