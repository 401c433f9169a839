package io.trainyard.engine.archive;

import java.lang.ref.Reference;
import java.nio.FloatBuffer;
import java.util.List;
import org.bytedeco.javacpp.FloatPointer;
import org.jspecify.annotations.Nullable;

/**
 * A flat array of floats, such as all parameters of a network. A large array is outside the Java
 * heap, which has no room for copies of a large network. Thread-safe as long as nobody changes or
 * releases it.
 */
public final class FloatArray {
  /** Arrays of up to 24 MB are allocated in the heap. */
  static final int MAX_FLOATS_IN_HEAP = 6_000_000;

  /** The number of floats that are copied at a time, chosen to fit into the processor's cache. */
  public static final int BLOCK = 4096;

  private final FloatBuffer values;

  /** The native memory of the values; null if they are in the heap. */
  private final @Nullable FloatPointer memory;

  private FloatArray(FloatBuffer values, @Nullable FloatPointer memory) {
    this.values = values;
    this.memory = memory;
  }

  /** Creates an array with undefined values. */
  public static FloatArray allocate(int length) {
    return length <= MAX_FLOATS_IN_HEAP ? of(new float[length]) : outsideHeap(length);
  }

  /** Creates a native array of any size, for callers whose many arrays would fill the heap. */
  public static FloatArray outsideHeap(int length) {
    return at(new FloatPointer((long) length), length);
  }

  public static FloatArray zeros(int length) {
    FloatArray zeros = allocate(length);
    zeros.clear();
    return zeros;
  }

  /** Wraps the values without copying them. */
  public static FloatArray of(float[] values) {
    return new FloatArray(FloatBuffer.wrap(values), null);
  }

  /** Wraps native memory, which must stay valid, without copying it. */
  public static FloatArray at(FloatPointer memory, int length) {
    memory.capacity(length);
    return new FloatArray(memory.asBuffer(), memory);
  }

  public int length() {
    return values.capacity();
  }

  /**
   * Returns a view of the values. Use only absolute positions, and never after {@link #release}.
   */
  public FloatBuffer buffer() {
    return values;
  }

  public FloatArray copy() {
    FloatArray copy = allocate(length());
    copy.set(this);
    return copy;
  }

  /** Concatenates the arrays into a new one. */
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

  /** Copies a range into a new array in the heap. */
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

  /** Copies {@code length} values, starting at {@code from}, to the start of a Java array. */
  public void get(int from, float[] into, int length) {
    try {
      requireMemory();
      values.get(from, into, 0, length);
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /**
   * Copies the first {@code length} values of a Java array into this one, starting at {@code to}.
   */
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

  /** Adds an array of the same length. */
  public void add(FloatArray other) {
    float[] own = new float[BLOCK];
    float[] theirs = new float[BLOCK];
    for (int first = 0; first < length(); first += BLOCK) {
      int count = Math.min(BLOCK, length() - first);
      get(first, own, count);
      other.get(first, theirs, count);
      for (int i = 0; i < count; i++) {
        own[i] += theirs[i];
      }
      put(first, own, count);
    }
  }

  /** Returns the L2 norm. */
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

  /** Returns the Euclidean distance to an array of the same length. */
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

  /** Returns the backing array if the values are in the heap, and otherwise a copy. */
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
