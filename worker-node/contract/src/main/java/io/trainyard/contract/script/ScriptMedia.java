package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A picture, a text or a histogram that a script has logged. Several may share name and step. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
  @JsonSubTypes.Type(value = ScriptMedia.Picture.class, name = "picture"),
  @JsonSubTypes.Type(value = ScriptMedia.Text.class, name = "text"),
  @JsonSubTypes.Type(value = ScriptMedia.Histogram.class, name = "histogram"),
})
public sealed interface ScriptMedia {
  String name();

  long step();

  /** Milliseconds since 1970. */
  long at();

  /** Returns it with its text, caption or bins reduced to the {@link ScriptLimits}. */
  ScriptMedia shortened();

  default Kind kind() {
    return switch (this) {
      case Picture _ -> Kind.PICTURE;
      case Text _ -> Kind.TEXT;
      case Histogram _ -> Kind.HISTOGRAM;
    };
  }

  /** The types of media, with the names that they have in JSON. */
  enum Kind {
    @JsonProperty("picture")
    PICTURE,
    @JsonProperty("text")
    TEXT,
    @JsonProperty("histogram")
    HISTOGRAM
  }

  /**
   * A picture.
   *
   * @param data a PNG, JPEG or GIF file, which nobody changes; base64 in JSON
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @SuppressWarnings("ArrayRecordComponent")
  record Picture(String name, long step, long at, byte[] data, @Nullable String caption)
      implements ScriptMedia {
    public Picture {
      require(name, step, data != null, "A picture needs its data.");
    }

    @Override
    public Picture shortened() {
      return caption == null
          ? this
          : new Picture(
              name,
              step,
              at,
              data,
              ScriptLimits.shortened(caption, ScriptLimits.MAX_CAPTION_LENGTH));
    }
  }

  /** Plain text, which is never shown as markup. */
  record Text(String name, long step, long at, String text) implements ScriptMedia {
    public Text {
      require(name, step, text != null, "A text needs its text.");
    }

    @Override
    public Text shortened() {
      return new Text(name, step, at, ScriptLimits.shortened(text, ScriptLimits.MAX_TEXT_LENGTH));
    }
  }

  /** Bin {@code i} reaches from {@code edges[i]} to {@code edges[i + 1]}. */
  record Histogram(String name, long step, long at, List<Double> edges, List<Double> counts)
      implements ScriptMedia {
    public Histogram {
      require(
          name,
          step,
          areNumbers(edges) && areNumbers(counts) && edges.size() == counts.size() + 1,
          "A histogram needs one edge more than it has counts.");
      edges = List.copyOf(edges);
      counts = List.copyOf(counts);
    }

    /** Joins neighbouring bins until at most {@link ScriptLimits#MAX_HISTOGRAM_BINS} are left. */
    @Override
    public Histogram shortened() {
      int width = Math.ceilDiv(counts.size(), ScriptLimits.MAX_HISTOGRAM_BINS);
      List<Double> fewerEdges = new ArrayList<>(List.of(edges.getFirst()));
      List<Double> sums = new ArrayList<>();
      for (int from = 0; from < counts.size(); from += width) {
        int to = Math.min(counts.size(), from + width);
        fewerEdges.add(edges.get(to));
        sums.add(counts.subList(from, to).stream().mapToDouble(Double::doubleValue).sum());
      }
      return new Histogram(name, step, at, fewerEdges, sums);
    }

    private static boolean areNumbers(@Nullable List<Double> list) {
      return list != null && list.stream().allMatch(Objects::nonNull);
    }
  }

  private static void require(@Nullable String name, long step, boolean holds, String message) {
    ScriptLimits.require(
        name != null && step >= 0, "media", "Media need a name, and a step of at least 0.");
    ScriptLimits.require(holds, "media", message);
  }
}
