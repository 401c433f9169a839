package io.trainyard.engine.encoder;

import ai.djl.huggingface.tokenizers.jni.LibUtils;
import ai.djl.huggingface.tokenizers.jni.TokenizersLibrary;
import io.trainyard.engine.natives.LoadFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Turns texts into token ids, as a tokenizer.json describes. Holds native memory. Thread-safe.
 *
 * <p>It calls DJL's native methods directly. DJL's {@code HuggingFaceTokenizer} reports its use to
 * a cloud's metadata service, and an environment variable can overrule the property against that.
 */
final class Tokenizer implements AutoCloseable {
  private static final TokenizersLibrary LIBRARY = TokenizersLibrary.LIB;

  private final long handle;
  private boolean closed;

  /** Longer texts are cut to {@code maxTokens}, including the marks of start and end. */
  Tokenizer(Path file, int maxTokens) throws IOException {
    loadLibrary();
    handle = LIBRARY.createTokenizerFromString(Files.readString(file));
    LIBRARY.disablePadding(handle);
    LIBRARY.setTruncation(handle, maxTokens, "LONGEST_FIRST", 0);
  }

  static void loadLibrary() {
    // On a computer with a graphics card, DJL would download another build.
    System.setProperty("ai.djl.offline", "true");
    System.setProperty("TOKENIZERS_FLAVOR", "cpu");
    System.setProperty("OPT_OUT_TRACKING", "true");
    // The library is unpacked beside the other native libraries, and not in ~/.djl.ai.
    String natives = System.getProperty("org.bytedeco.javacpp.cachedir");
    Path javacpp = Path.of(System.getProperty("user.home"), ".javacpp", "cache");
    System.setProperty("ENGINE_CACHE_DIR", natives == null ? javacpp.toString() : natives);
    try {
      LibUtils.checkStatus();
    } catch (LinkageError | ai.djl.engine.EngineException e) {
      throw new EncoderUnavailableException("the library for tokenizers", LoadFailure.of(e), e);
    }
  }

  synchronized long[] ids(String text) {
    if (closed) {
      throw new IllegalStateException("the tokenizer is closed");
    }
    long encoding = LIBRARY.encode(handle, wellFormed(text), true);
    try {
      return LIBRARY.getTokenIds(encoding);
    } finally {
      LIBRARY.deleteEncoding(encoding);
    }
  }

  /** Half of a surrogate pair would garble the whole text on its way to native code. */
  private static String wellFormed(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
  }

  @Override
  public synchronized void close() {
    if (!closed) {
      closed = true;
      LIBRARY.deleteTokenizer(handle);
    }
  }
}
