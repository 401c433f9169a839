package io.trainyard.cli.terminal;

import io.trainyard.cli.text.LineWrapper;
import io.trainyard.cli.text.Style;
import io.trainyard.cli.text.Table;
import io.trainyard.contract.codec.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntSupplier;

/**
 * Prints results and notices in a way that the console can show.
 *
 * @param interactive whether a user watches and lines can be redrawn
 * @param unicode whether the console can show more than ASCII
 * @param width the current number of columns
 */
public record TerminalOutput(
    Console console, boolean interactive, boolean unicode, Style style, IntSupplier width) {
  private static final String CLEAR_LINE = "\r\u001b[K";
  private static final int SENTENCE_INDENT = 2;

  public static TerminalOutput of(Console console) {
    Map<String, String> environment = console.environment();
    boolean terminal =
        console.isTerminal() && !"dumb".equals(environment.getOrDefault("TERM", "dumb"));
    boolean colour = terminal && environment.getOrDefault("NO_COLOR", "").isEmpty();
    return new TerminalOutput(
        console, terminal, isUtf8(environment), new Style(colour), new TerminalWidth());
  }

  public void print(String text) {
    console.writer().println(text);
  }

  public void print(Table table) {
    table.lines(style).forEach(this::print);
  }

  /**
   * Prints a line, {@link LineWrapper wrapped} to fit the terminal. In a pipe or a file it stays
   * one line.
   *
   * @param indent the width of its label
   */
  public void printWrapped(String text, int indent) {
    wrap(text, indent).forEach(this::print);
  }

  /** The lines that {@link #printWrapped} prints. */
  public List<String> wrap(String text, int indent) {
    return interactive ? new LineWrapper(width.getAsInt(), indent).wrap(text) : List.of(text);
  }

  /** Prints a value after its label, which is padded to this width. */
  public void printField(String label, int labelWidth, String value) {
    printWrapped(
        style.dim(label + " ".repeat(Math.max(1, labelWidth - label.length()))) + value,
        labelWidth);
  }

  public void printSentence(String text) {
    printWrapped(text, SENTENCE_INDENT);
  }

  /** Prints to the error stream, so that the text does not disturb a pipe. */
  public void notice(String text) {
    console.errorWriter().println(text);
  }

  public void printJson(Object value) {
    print(Json.text(value));
  }

  public void printResult(boolean json, Object value, List<String> text) {
    if (json) {
      printJson(value);
    } else {
      text.forEach(this::print);
    }
  }

  /** Prints a result, either as JSON or as sentences that are wrapped to fit the terminal. */
  public void printSentences(boolean json, Object value, List<String> sentences) {
    if (json) {
      printJson(value);
    } else {
      sentences.forEach(this::printSentence);
    }
  }

  /**
   * Prints a list as JSON or as a table that fits the terminal; without rows, prints a sentence.
   */
  public void printList(boolean json, Object value, Table table, String empty) {
    if (table.isEmpty()) {
      printSentences(json, value, List.of(empty));
    } else {
      printResult(json, value, (interactive ? fit(table) : table).lines(style));
    }
  }

  /** The table with its long texts shortened to the width of the terminal, or to 80 columns. */
  public Table fit(Table table) {
    return table.fitted(width.getAsInt(), unicode ? "…" : "...");
  }

  /** Replaces the current line; does nothing if this is not interactive. */
  public void redraw(String text) {
    if (interactive) {
      console.writer().print(CLEAR_LINE + text);
      console.writer().flush();
    }
  }

  /** A console that prints everything to the error stream and redraws nothing. */
  public Console errorConsole() {
    return new Console(
        console.environment(),
        console.errorWriter(),
        console.errorWriter(),
        console.input(),
        false);
  }

  /** Ends the output of results; notices can still be printed. */
  public void close() {
    console.writer().close();
  }

  private static boolean isUtf8(Map<String, String> environment) {
    for (String name : new String[] {"LC_ALL", "LC_CTYPE", "LANG"}) {
      String value = environment.getOrDefault(name, "").toUpperCase(Locale.ROOT);
      if (!value.isEmpty()) {
        return value.contains("UTF-8") || value.contains("UTF8");
      }
    }
    return StandardCharsets.UTF_8.name().equals(System.getProperty("native.encoding"));
  }
}
