import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets all compilations of a build share the classes of Error Prone. Otherwise javac loads these
 * for each one, and the JVM compiles them again. javac finds it by {@code -XDprocloader}.
 */
public final class SharedPluginLoader extends ClassLoader {
  private static final Map<String, ClassLoader> BY_PATH = new ConcurrentHashMap<>();

  public SharedPluginLoader(URL[] path, ClassLoader parent) {
    super(BY_PATH.computeIfAbsent(Arrays.toString(path), key -> new URLClassLoader(path, parent)));
  }
}
