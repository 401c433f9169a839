package io.trainyard.data.item;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.internal.label.LabelType;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The bytes of a label in a chunk. Everywhere else, a label is its values: the index of a class,
 * numbers in their own unit, or 0 or 1 for each tag.
 */
public sealed interface LabelCodec {
  static LabelCodec of(DatasetManifest manifest) {
    if (manifest.labelFloats() != null) {
      return new Floats(manifest.labelFloats());
    }
    LabelType label = LabelType.of(manifest);
    if (label.kind().isOneClass()) {
      return new ClassIndex(manifest.classes());
    }
    if (label.kind().isList()) {
      return new Tags(manifest.classes());
    }
    return label
        .numberScale()
        .map(scale -> new Level(scale.levels()))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "a dataset with " + label.kind().word() + " lacks the size of its labels"));
  }

  default int values() {
    return 1;
  }

  int bytes();

  /** The codec for a version of the dataset that has this many classes. */
  default LabelCodec withClasses(int count) {
    return this;
  }

  void write(double[] values, ByteBuffer into);

  /** One value of the label that starts at this position of a chunk. */
  double read(ByteBuffer chunk, int position, int value);

  /** Describes a value that no label can have; empty for all others. */
  default Optional<String> fault(double value) {
    return Optional.empty();
  }

  /** The class of a label with this first value; numbers and tags count as one class. */
  default int classOf(double value) {
    return 0;
  }

  /** The index of a class, in two bytes. */
  record ClassIndex(int classes) implements LabelCodec {
    @Override
    public LabelCodec withClasses(int count) {
      return new ClassIndex(count);
    }

    @Override
    public int bytes() {
      return Character.BYTES;
    }

    @Override
    public void write(double[] values, ByteBuffer into) {
      into.putChar((char) values[0]);
    }

    @Override
    public double read(ByteBuffer chunk, int position, int value) {
      return chunk.getChar(position);
    }

    @Override
    public Optional<String> fault(double value) {
      return value < classes
          ? Optional.empty()
          : Optional.of("label " + classOf(value) + " of " + classes + " classes");
    }

    @Override
    public int classOf(double value) {
      return (int) value;
    }
  }

  /** One bit for each tag, from the lowest bit of the first byte on. */
  record Tags(int values) implements LabelCodec {
    @Override
    public LabelCodec withClasses(int count) {
      return new Tags(count);
    }

    @Override
    public int bytes() {
      return (values + Byte.SIZE - 1) / Byte.SIZE;
    }

    @Override
    public void write(double[] label, ByteBuffer into) {
      byte[] bits = new byte[bytes()];
      for (int tag = 0; tag < values; tag++) {
        bits[tag / Byte.SIZE] |= (byte) (label[tag] > 0 ? 1 << (tag % Byte.SIZE) : 0);
      }
      into.put(bits);
    }

    @Override
    public double read(ByteBuffer chunk, int position, int value) {
      return (chunk.get(position + value / Byte.SIZE) >> (value % Byte.SIZE)) & 1;
    }
  }

  /** Numbers as 64-bit floats, which hold each value exactly as it was read. */
  record Floats(int values) implements LabelCodec {
    public Floats {
      if (values < 1 || values > ChunkSize.MAX_BYTES / Double.BYTES) {
        throw new IllegalArgumentException("a label cannot have " + values + " values");
      }
    }

    @Override
    public int bytes() {
      return values * Double.BYTES;
    }

    @Override
    public void write(double[] label, ByteBuffer into) {
      for (int i = 0; i < values; i++) {
        into.putDouble(label[i]);
      }
    }

    @Override
    public double read(ByteBuffer chunk, int position, int value) {
      return chunk.getDouble(position + value * Double.BYTES);
    }

    @Override
    public Optional<String> fault(double value) {
      return Math.abs(value) <= NumberLabel.MAX_VALUE
          ? Optional.empty()
          : Optional.of("the impossible label " + value);
    }
  }

  /** A number as the nearest of 65,536 levels, in two bytes. Only older datasets have it. */
  record Level(NumberLabel.Levels levels) implements LabelCodec {
    @Override
    public int bytes() {
      return Character.BYTES;
    }

    @Override
    public void write(double[] values, ByteBuffer into) {
      into.putChar((char) levels.levelOf(values[0]));
    }

    @Override
    public double read(ByteBuffer chunk, int position, int value) {
      return levels.valueOf(chunk.getChar(position));
    }
  }
}
