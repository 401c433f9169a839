package io.trainyard.desktop.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TranslationsTest {
  private static final Path BUNDLES = Path.of("src/main/resources/io/trainyard/desktop/text");
  private static final Path CATALOGUE =
      Path.of("../worker-node/contract/src/main/resources/io/trainyard/contract/internal/text");
  private static final Path SOURCES = Path.of("src/main/java");
  private static final Pattern LITERAL = Pattern.compile("\"([a-z]+\\.[A-Za-z0-9._-]*)\"");

  /** Names of stored views and of files, which look like keys. */
  private static final Pattern NO_KEY = Pattern.compile(".*\\.(css|json|table|view|png|csv)");

  @Test
  void bothLanguagesHaveTheSameKeys() throws IOException {
    assertThat(keys("_de.properties")).isEqualTo(keys(".properties"));
  }

  @Test
  void everyKeyThatIsUsedExists() throws IOException {
    Set<String> known = keys(".properties");
    known.addAll(load(CATALOGUE.resolve("sentences.properties")).stringPropertyNames());
    Set<String> areas = known.stream().map(TranslationsTest::area).collect(Collectors.toSet());
    Set<String> missing =
        literals().stream()
            .filter(key -> areas.contains(area(key)) && !key.endsWith("."))
            .filter(key -> !NO_KEY.matcher(key).matches())
            .filter(key -> !known.contains(key))
            .filter(key -> known.stream().noneMatch(longer -> longer.startsWith(key + ".")))
            .collect(Collectors.toCollection(TreeSet::new));
    assertThat(missing).isEmpty();
  }

  @Test
  void everyKeyThatExistsIsUsed() throws IOException {
    Set<String> literals = literals();
    Set<String> unused =
        keys(".properties").stream()
            .filter(key -> literals.stream().noneMatch(literal -> isMeant(literal, key)))
            .collect(Collectors.toCollection(TreeSet::new));
    assertThat(unused).isEmpty();
  }

  @Test
  void apostrophesInFormatsAreDoubled() throws IOException {
    assertThat(texts())
        .filteredOn(text -> text.contains("{"))
        .noneMatch(text -> text.replace("''", "").contains("'"));
  }

  @Test
  void onlyThePageOfTheServicesNamesTheirProgramsAndParts() throws IOException {
    Pattern internal = Pattern.compile("(?i)kafka|cassandra|\\bredis|broker|chunk|partition");
    Pattern ofServices =
        Pattern.compile("services\\..*|reason\\.(KAFKA|CASSANDRA|REDIS|COPIES)_.*");
    for (String ending : List.of(".properties", "_de.properties")) {
      Set<Path> files = new TreeSet<>(bundles(ending));
      files.add(CATALOGUE.resolve("sentences" + ending));
      for (Path file : files) {
        assertThat(load(file).entrySet())
            .filteredOn(text -> !ofServices.matcher((String) text.getKey()).matches())
            .map(text -> ((String) text.getValue()).replaceAll("<plain>.*?</plain>", ""))
            .noneMatch(text -> internal.matcher(text).find());
      }
    }
  }

  @Test
  void formatsNumbersInTheLanguage() {
    assertThat(new Translations(Language.ENGLISH).formats().integer(5214)).isEqualTo("5,214");
    assertThat(new Translations(Language.GERMAN).formats().integer(5214)).isEqualTo("5.214");
    assertThat(new Translations(Language.ENGLISH).get("runs.count", 5214, 15))
        .isEqualTo("5,214 · 15 shown");
  }

  @Test
  void aSmallLossIsNotZero() {
    LocalFormats formats = new Translations(Language.ENGLISH).formats();

    assertThat(Stream.of(12.34, 0.1234, 0.01, 0.0099, 0.000214, 0.0).map(formats::loss))
        .containsExactly("12.3", "0.123", "0.010", "0.0099", "0.00021", "0.000");
  }

  @Test
  void formatsAndParsesSmallNumbers() {
    assertThat(new Translations(Language.ENGLISH).formats().shortest(1e-12))
        .isEqualTo("0.000000000001");
    assertThat(new Translations(Language.GERMAN).formats().shortest(1e-4)).isEqualTo("0,0001");
    assertThat(LocalFormats.parse("0,0001")).isEqualTo(1e-4);
  }

  /** Whether a literal is the key or its beginning, which the code completes. */
  private static boolean isMeant(String literal, String key) {
    return literal.equals(key)
        || (literal.endsWith(".") && key.startsWith(literal))
        || key.startsWith(literal + ".");
  }

  private static String area(String key) {
    return key.substring(0, key.indexOf('.'));
  }

  private static Set<String> literals() throws IOException {
    Set<String> found = new TreeSet<>();
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.filter(f -> f.toString().endsWith(".java")).toList()) {
        Matcher matcher = LITERAL.matcher(Files.readString(file));
        while (matcher.find()) {
          found.add(matcher.group(1));
        }
      }
    }
    return found;
  }

  private static Set<String> keys(String ending) throws IOException {
    Set<String> keys = new TreeSet<>();
    for (Path file : bundles(ending)) {
      load(file).keySet().forEach(key -> keys.add((String) key));
    }
    return keys;
  }

  private static Set<String> texts() throws IOException {
    Set<String> texts = new TreeSet<>();
    for (Path file : bundles(".properties")) {
      load(file).values().forEach(text -> texts.add((String) text));
    }
    for (Path file : bundles("_de.properties")) {
      load(file).values().forEach(text -> texts.add((String) text));
    }
    return texts;
  }

  private static Set<Path> bundles(String ending) throws IOException {
    try (Stream<Path> files = Files.list(BUNDLES)) {
      return files
          .filter(file -> file.toString().endsWith(ending))
          .filter(file -> ending.startsWith("_") || !file.toString().endsWith("_de.properties"))
          .collect(Collectors.toSet());
    }
  }

  private static Properties load(Path file) throws IOException {
    Properties properties = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      properties.load(reader);
    }
    return properties;
  }
}
