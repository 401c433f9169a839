package io.trainyard.engine.archive;

import java.lang.ref.Reference;
import java.nio.FloatBuffer;
import java.util.List;
import org.bytedeco.javacpp.FloatPointer;
import org.jspecify.annotations.Nullable;

/**
 * A fixed number of floats. If they are many, they are outside the Java heap, which has no room for
 * copies of a large network. Thread-safe as long as nobody changes or releases them.
 */
public final class FloatArray {
  /** 24 MB. */
  static final int MAX_FLOATS_IN_HEAP = 6_000_000;

  /** So many values are copied at a time; they fit into the processor's cache. */
  public static final int BLOCK = 4096;

  private final FloatBuffer values;

  /** Where the values are if they are not in the heap. */
  private final @Nullable FloatPointer memory;

  private FloatArray(FloatBuffer values, @Nullable FloatPointer memory) {
    this.values = values;
    this.memory = memory;
  }

  /** Creates an array with undefined values. */
  public static FloatArray allocate(int length) {
    return length <= MAX_FLOATS_IN_HEAP ? of(new float[length]) : outsideHeap(length);
  }

  /** The same for one of many arrays, which would fill the heap together. */
  public static FloatArray outsideHeap(int length) {
    return at(new FloatPointer((long) length), length);
  }

  public static FloatArray zeros(int length) {
    FloatArray zeros = allocate(length);
    zeros.clear();
    return zeros;
  }

  /** The given values, which are not copied. */
  public static FloatArray of(float[] values) {
    return new FloatArray(FloatBuffer.wrap(values), null);
  }

  /** The values at a place in native memory, which must stay valid. They are not copied. */
  public static FloatArray at(FloatPointer memory, int length) {
    memory.capacity(length);
    return new FloatArray(memory.asBuffer(), memory);
  }

  public int length() {
    return values.capacity();
  }

  /** The live values; use only absolute positions, and not after {@link #release}. */
  public FloatBuffer buffer() {
    return values;
  }

  public FloatArray copy() {
    FloatArray copy = allocate(length());
    copy.set(this);
    return copy;
  }

  /** A copy of the values of several arrays, one after the other. */
  public static FloatArray joined(List<FloatArray> parts) {
    FloatArray all =
        allocate(parts.stream().mapToInt(FloatArray::length).reduce(0, Math::addExact));
    int first = 0;
    for (FloatArray part : parts) {
      all.put(first, part.toArray(), part.length());
      first += part.length();
    }
    return all;
  }

  /** A copy of some values, in the heap. */
  public FloatArray slice(int from, int length) {
    float[] slice = new float[length];
    get(from, slice, length);
    return of(slice);
  }

  /** Copies all values of an array of the same length. */
  @SuppressWarnings("ReferenceEquality")
  public void set(FloatArray from) {
    try {
      requireMemory();
      from.requireMemory();
      if (from.values != values) {
        values.duplicate().put(from.values.duplicate());
      }
    } finally {
      Reference.reachabilityFence(from);
      Reference.reachabilityFence(this);
    }
  }

  /** Copies values from a position on to the start of an array. */
  public void get(int from, float[] into, int length) {
    try {
      requireMemory();
      values.get(from, into, 0, length);
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /** The opposite of {@link #get}. */
  public void put(int to, float[] from, int length) {
    try {
      requireMemory();
      values.put(to, from, 0, length);
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /** Sets all values to zero. */
  public void clear() {
    float[] zeros = new float[BLOCK];
    for (int first = 0; first < length(); first += BLOCK) {
      put(first, zeros, Math.min(BLOCK, length() - first));
    }
  }

  /** The Euclidean length. */
  public double norm() {
    float[] block = new float[BLOCK];
    double squares = 0;
    for (int first = 0; first < length(); first += BLOCK) {
      int count = Math.min(BLOCK, length() - first);
      get(first, block, count);
      for (int i = 0; i < count; i++) {
        squares += block[i] * block[i];
      }
    }
    return Math.sqrt(squares);
  }

  /** The Euclidean distance to an array of the same length. */
  public double distanceTo(FloatArray other) {
    float[] own = new float[BLOCK];
    float[] theirs = new float[BLOCK];
    double squares = 0;
    for (int first = 0; first < length(); first += BLOCK) {
      int count = Math.min(BLOCK, length() - first);
      get(first, own, count);
      other.get(first, theirs, count);
      for (int i = 0; i < count; i++) {
        squares += (own[i] - theirs[i]) * (own[i] - theirs[i]);
      }
    }
    return Math.sqrt(squares);
  }

  /** Whether no value is NaN or infinite. */
  public boolean isFinite() {
    float[] block = new float[BLOCK];
    for (int first = 0; first < length(); first += BLOCK) {
      get(first, block, Math.min(BLOCK, length() - first));
      for (float value : block) {
        if (!Float.isFinite(value)) {
          return false;
        }
      }
    }
    return true;
  }

  /** The values in the heap; copied only if they are not there already. */
  public float[] toArray() {
    if (values.hasArray()) {
      return values.array();
    }
    float[] copy = new float[length()];
    get(0, copy, copy.length);
    return copy;
  }

  /** Frees native memory at once instead of with the next garbage collection. */
  public void release() {
    if (memory != null) {
      memory.deallocate();
    }
  }

  private void requireMemory() {
    if (memory != null && memory.isNull()) {
      throw new IllegalStateException("these numbers have been released");
    }
  }

  @Override
  public boolean equals(@Nullable Object other) {
    if (!(other instanceof FloatArray that)) {
      return false;
    }
    try {
      requireMemory();
      that.requireMemory();
      return values.equals(that.values);
    } finally {
      Reference.reachabilityFence(that);
      Reference.reachabilityFence(this);
    }
  }

  @Override
  public int hashCode() {
    return length();
  }

  @Override
  public String toString() {
    return length() + " floats";
  }
}
