package io.trainyard.simd;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.function.ToIntFunction;

/**
 * Working memory that begins at a cache line. A vector that straddles two lines takes two loads,
 * and Java aligns arrays to 8 bytes only. So this class reads the address of its array, and uses it
 * from the index {@link #origin} on. If the address is wrong, or the garbage collector moves the
 * array, only speed is lost.
 */
public final class AlignedFloats {
  private static final int CACHE_LINE_BYTES = 64;
  private static final int HEADER_BYTES = 16;

  /** Unless the whole heap lies below 4 GB, compressed references count in steps of 8 bytes. */
  private static final int REFERENCE_SHIFT =
      System.getProperty("java.vm.compressedOopsMode", "32-bit").equals("32-bit") ? 0 : 3;

  private static final ToIntFunction<Object[]> FIRST_REFERENCE = referenceReader();

  private static final float[] EMPTY = {};

  // Innermost loops read these directly, because a call would cost them their registers.
  public float[] array = EMPTY;
  public int origin;

  /** Returns a view of a whole array, wherever that begins. It must not be reserved. */
  public static AlignedFloats unaligned(float[] array) {
    AlignedFloats view = new AlignedFloats();
    view.array = array;
    return view;
  }

  /** Makes room for {@code length} floats from the origin on. The earlier content is lost. */
  public AlignedFloats reserve(int length) {
    if (array.length < length + CACHE_LINE_BYTES / Float.BYTES) {
      array = new float[length + CACHE_LINE_BYTES / Float.BYTES];
    }
    int address =
        (FIRST_REFERENCE.applyAsInt(new Object[] {array}) << REFERENCE_SHIFT) + HEADER_BYTES;
    origin = Math.floorMod(-address, CACHE_LINE_BYTES) / Float.BYTES;
    return this;
  }

  /** Makes room for {@code length} floats, and sets them to zero. */
  public void clear(int length) {
    Arrays.fill(reserve(length).array, 0);
  }

  /** Replaces the content with a copy of a part of an array. */
  public AlignedFloats copy(float[] source, int from, int length) {
    reserve(length);
    System.arraycopy(source, from, array, origin, length);
    return this;
  }

  /** Uses reflection, because a later Java may lack {@code Unsafe} or forbid its use. */
  private static ToIntFunction<Object[]> referenceReader() {
    try {
      Class<?> type = Class.forName("sun.misc.Unsafe");
      Field instance = type.getDeclaredField("theUnsafe");
      instance.setAccessible(true);
      Object unsafe = instance.get(null);
      Method getInt = type.getMethod("getInt", Object.class, long.class);
      long first = type.getField("ARRAY_OBJECT_BASE_OFFSET").getInt(null);
      getInt.invoke(unsafe, new Object[1], first);
      return holder -> read(getInt, unsafe, holder, first);
    } catch (ReflectiveOperationException e) {
      System.getLogger(AlignedFloats.class.getName())
          .log(
              System.Logger.Level.INFO, "This Java cannot align vectors, so training is slower", e);
      return holder -> 0;
    }
  }

  private static int read(Method getInt, Object unsafe, Object[] holder, long offset) {
    try {
      return (int) getInt.invoke(unsafe, holder, offset);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read where an array lies", e);
    }
  }
}
