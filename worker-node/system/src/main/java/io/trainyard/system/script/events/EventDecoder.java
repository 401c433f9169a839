package io.trainyard.system.script.events;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptMedia;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.system.script.events.Event.Value;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Turns TensorBoard's events into points, settings and media. It reads both the simple values of
 * PyTorch and tensorboardX, and the tensors of TensorFlow 2. For one run; not thread-safe.
 */
public final class EventDecoder {
  private static final int MAX_NOTICES = 20;
  private static final int MAX_TENSOR_NAMES = 10_000;

  /**
   * Receives what the events hold. Media are passed on as they are, so they may exceed the limits.
   *
   * @param notices receives each sentence about what is left out once
   */
  public record Listener(
      Consumer<ScriptPoint> points,
      BiConsumer<String, String> settings,
      Consumer<ScriptMedia> media,
      Consumer<String> notices) {}

  private final Listener listener;
  private final EventNames names = new EventNames();
  private final Map<String, String> plugins = new HashMap<>();
  private final Set<String> notices = new HashSet<>();
  private final Map<String, Double> scalars = new LinkedHashMap<>();

  public EventDecoder(Listener listener) {
    this.listener = listener;
  }

  /**
   * Decodes a serialized {@code tensorflow.Event}. A damaged one gives a notice.
   *
   * @param folder of its writer, relative to the run's and with "/"; empty for the main writer
   */
  public void decode(String folder, byte[] event) {
    try {
      decode(folder, Event.parse(event));
    } catch (IOException _) {
      notice("A TensorBoard event is left out, because it cannot be read.");
    }
  }

  private void decode(String folder, Event event) throws IOException {
    if (event.hasGraph()) {
      leaveOut("graphs");
    }
    long step = event.step();
    long at = event.at();
    scalars.clear();
    for (Value value : event.values()) {
      if (value.tag().startsWith(Value.HPARAMS_TAG)) {
        hyperparameters(folder, value);
      } else {
        value(names.of(folder, value.tag()), step, at, value);
      }
    }
    // Lightning logs this placeholder so that TensorBoard lists the hyperparameters.
    scalars.remove("hp_metric", -1.0);
    if (!scalars.isEmpty()) {
      listener.points().accept(new ScriptPoint(step, at, scalars));
    }
  }

  private void hyperparameters(String folder, Value value) throws IOException {
    if (!folder.isEmpty() && names.addHparamsFolder(folder) > 1) {
      notice("The run has several sets of hyperparameters, so the last value of each counts.");
    }
    value.hyperparameters().forEach(listener.settings());
  }

  private void value(String name, long step, long at, Value value) throws IOException {
    ProtoMessage content = value.message();
    if (!ScriptLimits.isName(name)) {
      notice(ScriptLimits.nameNotice("tag", ScriptLimits.shortened(name, 60)));
    } else if (content.has(Value.SIMPLE_VALUE)) {
      scalars.put(name, Tensor.widened(content.float32(Value.SIMPLE_VALUE)));
    } else if (content.has(Value.IMAGE)) {
      pictures(name, step, at, content.message(Value.IMAGE).byteStrings(Value.ENCODED_IMAGE));
    } else if (content.has(Value.HISTOGRAM)) {
      histogram(name, step, at, Bins.ofProto(content.message(Value.HISTOGRAM)));
    } else if (content.has(Value.AUDIO)) {
      leaveOut("audio");
    } else if (content.has(Value.TENSOR)) {
      if (plugins.size() < MAX_TENSOR_NAMES) {
        value.plugin().ifPresent(plugin -> plugins.put(name, ScriptLimits.shortened(plugin, 40)));
      }
      tensor(name, step, at, new Tensor(content.message(Value.TENSOR)));
    }
  }

  private void tensor(String name, long step, long at, Tensor tensor) throws IOException {
    String plugin = plugins.getOrDefault(name, "tensor");
    switch (plugin) {
      case "scalars" -> scalars.put(name, tensor.scalar());
      // The first two strings are the width and the height.
      case "images" -> pictures(name, step, at, tensor.byteStrings().stream().skip(2).toList());
      case "text" -> listener.media().accept(new ScriptMedia.Text(name, step, at, tensor.text()));
      case "histograms" -> histogram(name, step, at, Bins.ofRows(tensor.numbers()));
      default -> leaveOut(plugin.startsWith("graph") ? "graphs" : plugin);
    }
  }

  private void pictures(String name, long step, long at, List<byte[]> files) {
    for (byte[] file : files) {
      listener.media().accept(new ScriptMedia.Picture(name, step, at, file, null));
    }
  }

  private void histogram(String name, long step, long at, Bins bins) {
    if (bins.isDrawable()) {
      listener
          .media()
          .accept(new ScriptMedia.Histogram(name, step, at, bins.edges(), bins.counts()));
    } else {
      notice("A histogram of \"%s\" is left out: it is empty or not finite.".formatted(name));
    }
  }

  private void leaveOut(String kind) {
    notice(
        "TensorBoard data of the kind \"%s\" is left out: a run keeps scalars, hyperparameters, pictures, texts and histograms."
            .formatted(Words.printable(kind)));
  }

  private void notice(String sentence) {
    if (notices.size() < MAX_NOTICES && notices.add(sentence)) {
      listener.notices().accept(sentence);
    }
  }
}
