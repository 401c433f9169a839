package io.trainyard.engine.export;

import com.samskivert.mustache.Mustache;
import io.trainyard.contract.codec.Words;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Folders of Mustache templates among the resources, and the values that fill them. It is
 * immutable.
 *
 * <p>Tags are written {@code <%name%>}, because the programs are full of braces. {@code <%>file%>}
 * includes the lines of another template, and {@code <%#part%>file<%/part%>} includes one within a
 * line. Nothing is escaped, and a missing value or template fails.
 */
public final class Templates {
  private static final Mustache.Compiler COMPILER =
      Mustache.compiler().withDelims("<% %>").escapeHTML(false).strictSections(true);

  private final List<String> folders;
  private final Map<String, Object> values;

  private Templates(List<String> folders, Map<String, Object> values) {
    this.folders = folders;
    this.values = values;
  }

  /** Returns the templates in the package of a class. */
  public static Templates beside(Class<?> owner) {
    return beside(owner, "");
  }

  /** Returns the templates in a folder of that package. The folder's name must end with a slash. */
  public static Templates beside(Class<?> owner, String folder) {
    String path = "/" + owner.getPackageName().replace('.', '/') + "/" + folder;
    return new Templates(List.of(path), Map.of());
  }

  public Templates with(String name, Object value) {
    return new Templates(List.of(), Map.of(name, value)).over(this);
  }

  /** Adds a value that templates use inside a section of the same name. Null hides that section. */
  public Templates withOptional(String name, @Nullable Object value) {
    return with(name, value == null ? false : value);
  }

  /** Adds a list as one comma-separated text. */
  public Templates withList(String name, Stream<?> items) {
    return with(name, items.map(String::valueOf).collect(Collectors.joining(", ")));
  }

  /** Combines the templates and values of both. Where a name occurs in both, this one wins. */
  public Templates over(Templates others) {
    Map<String, Object> all = new HashMap<>(others.values);
    all.putAll(values);
    return new Templates(Stream.concat(folders.stream(), others.folders.stream()).toList(), all);
  }

  /** Fills the template whose file is called {@code name.mustache}. */
  public String fill(String name) {
    Mustache.Lambda part = (file, out) -> out.write(fill(file.execute()).stripTrailing());
    return COMPILER
        .withLoader(included -> new StringReader(source(included)))
        .compile(source(name))
        .execute(with("part", part).values);
  }

  private String source(String name) {
    for (String folder : folders) {
      try (InputStream in = Templates.class.getResourceAsStream(folder + name + ".mustache")) {
        if (in != null) {
          return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    throw new IllegalStateException("no template " + name + " in " + folders);
  }

  /** Escapes a name from the user's data so that it cannot end a cell of a Markdown table. */
  public static String cell(String text) {
    return Words.safe(text).replace("|", "\\|");
  }
}
