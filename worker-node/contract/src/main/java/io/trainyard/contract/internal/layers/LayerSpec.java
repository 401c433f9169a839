package io.trainyard.contract.internal.layers;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;

/** One layer as a user writes it, without the shape of its input. */
public sealed interface LayerSpec {
  /** Returns the first word of its text. */
  String keyword();

  /** Returns its text, without the values that are the defaults. */
  default String text() {
    return keyword();
  }

  record Dense(int units) implements LayerSpec {
    @Override
    public String keyword() {
      return "dense";
    }

    @Override
    public String text() {
      return "dense " + units;
    }
  }

  /**
   * A convolution with square filters.
   *
   * @param padding the pixels of zeros on each side. The default keeps the size of a picture if the
   *     filter's size is odd
   */
  record Conv(int filters, int size, int stride, int padding) implements LayerSpec {
    public static final int DEFAULT_SIZE = 3;

    public static int defaultPadding(int size) {
      return (size - 1) / 2;
    }

    @Override
    public String keyword() {
      return "conv";
    }

    @Override
    public String text() {
      return "conv "
          + filters
          + (size == DEFAULT_SIZE ? "" : " " + size + "x" + size)
          + (stride == 1 ? "" : " stride " + stride)
          + (padding == defaultPadding(size) ? "" : " padding " + padding);
    }
  }

  /** Max or average pooling. The default stride is its size. */
  record Pool(boolean max, int size, int stride) implements LayerSpec {
    public static final int DEFAULT_SIZE = 2;

    @Override
    public String keyword() {
      return max ? "maxpool" : "avgpool";
    }

    @Override
    public String text() {
      return keyword() + " " + size + (stride == size ? "" : " stride " + stride);
    }
  }

  /** The maximum or the mean of each channel. */
  record GlobalPool(boolean max) implements LayerSpec {
    @Override
    public String keyword() {
      return max ? "globalmaxpool" : "globalavgpool";
    }
  }

  record BatchNorm() implements LayerSpec {
    @Override
    public String keyword() {
      return "batchnorm";
    }
  }

  /** The rate is the probability that a value is dropped. */
  record Dropout(double rate) implements LayerSpec {
    @Override
    public String keyword() {
      return "dropout";
    }

    @Override
    public String text() {
      return "dropout " + BigDecimal.valueOf(rate).stripTrailingZeros().toPlainString();
    }
  }

  enum Activation implements LayerSpec {
    RELU,
    GELU,
    TANH,
    SIGMOID,
    SELU;

    @Override
    public String keyword() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Adds its input to the output of its layers, through a projection if their shapes differ. */
  record Residual(List<LayerSpec> layers) implements LayerSpec {
    public Residual {
      layers = List.copyOf(layers);
    }

    @Override
    public String keyword() {
      return "residual";
    }

    @Override
    public String text() {
      return "residual(" + LayerText.of(layers) + ")";
    }
  }

  /** It passes on all time steps if another LSTM or a global pooling follows, and else the last. */
  record Lstm(int units) implements LayerSpec {
    @Override
    public String keyword() {
      return "lstm";
    }

    @Override
    public String text() {
      return "lstm " + units;
    }
  }

  /**
   * Frozen 2x2 filters that decorrelate the pixels of the training pictures, with their negatives.
   */
  record Whiten(int stride) implements LayerSpec {
    public static final int SIZE = 2;

    @Override
    public String keyword() {
      return "whiten";
    }

    @Override
    public String text() {
      return stride == 1 ? "whiten" : "whiten stride " + stride;
    }
  }

  /** Turns a picture into a vector. A dense layer does that by itself. */
  record Flatten() implements LayerSpec {
    @Override
    public String keyword() {
      return "flatten";
    }
  }

  /** Copies each value of a vector. Only the recipe for tables has it; users cannot write it. */
  record Repeat(int copies) implements LayerSpec {
    @Override
    public String keyword() {
      return "repeat";
    }

    @Override
    public String text() {
      return "repeat " + copies;
    }
  }

  /** A weight and a bias for each value of a vector. Users cannot write it. */
  record Scale() implements LayerSpec {
    @Override
    public String keyword() {
      return "scale";
    }
  }
}
