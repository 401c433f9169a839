package io.trainyard.engine.natives;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bytedeco.javacpp.Loader;
import org.bytedeco.javacpp.presets.javacpp;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads the Visual C++ DLLs that ONNX Runtime needs and that Windows itself lacks. Thread-safe. */
public final class VisualCppRuntime {
  private static final Logger LOG = LoggerFactory.getLogger(VisualCppRuntime.class);
  private static final boolean WINDOWS = System.getProperty("os.name").startsWith("Windows");

  /** ONNX Runtime fails in its first mutex with an older msvcp140.dll. */
  private static final int OLDEST_MINOR_VERSION = 40;

  /**
   * Matches the start of a DLL's VS_FIXEDFILEINFO for version 14, and captures the minor version.
   */
  private static final Pattern VERSION =
      Pattern.compile("\\xBD\\x04\\xEF\\xFE.{4}(.)\\x00\\x0E\\x00", Pattern.DOTALL);

  private VisualCppRuntime() {}

  /**
   * On Windows, loads the msvcp140.dll of Java or of the system. Call it before ND4J loads: the
   * first one stays, and JavaCPP's copy is too old for ONNX Runtime.
   */
  @SuppressWarnings("restricted") // Nodes start with --enable-native-access.
  public static void preferInstalled() {
    try {
      if (WINDOWS) {
        System.loadLibrary("msvcp140");
      }
    } catch (UnsatisfiedLinkError e) {
      LOG.debug("There is no Visual C++ runtime; all but the encoders work with JavaCPP's.", e);
    }
  }

  /**
   * On Windows, loads the copies that JavaCPP brings for ND4J. Windows takes a loaded DLL of the
   * right name before it searches for one, so it does not matter whether ND4J has been used yet.
   */
  public static void load() {
    if (WINDOWS) {
      Loader.load(javacpp.class);
    }
  }

  /**
   * Returns the version of the folder's msvcp140.dll, if it has one that ONNX Runtime cannot use.
   */
  static Optional<String> outdatedVersionIn(Path folder) {
    Path dll = folder.resolve("msvcp140.dll");
    try {
      Matcher version = VERSION.matcher(Files.exists(dll) ? Files.readString(dll, ISO_8859_1) : "");
      return version.find() && version.group(1).charAt(0) < OLDEST_MINOR_VERSION
          ? Optional.of("14." + (int) version.group(1).charAt(0))
          : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
