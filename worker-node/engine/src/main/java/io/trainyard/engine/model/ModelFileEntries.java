package io.trainyard.engine.model;

import io.trainyard.contract.codec.Words;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Checks which entries an untrusted model file has. */
final class ModelFileEntries {

  private static final List<String> ALL_COEFFICIENTS =
      IntStream.range(0, ModelProvenance.MAX_NETWORKS).mapToObj(ModelFile::coefficients).toList();

  private static final List<String> REQUIRED =
      List.of(ModelFile.PROVENANCE, ModelFile.CONFIGURATION, ModelFile.COEFFICIENTS);

  private static final Set<String> KNOWN =
      Stream.of(
              REQUIRED.stream(),
              ALL_COEFFICIENTS.stream(),
              TreeEntries.names(IntStream.range(0, ModelProvenance.MAX_NETWORKS)),
              Stream.of(
                  ModelFile.UPDATER_STATE,
                  ModelFile.ADAPTERS,
                  ModelFile.FAMILIARITY,
                  ModelFile.LABELS,
                  ModelFile.README,
                  ModelFile.ASSESSMENT))
          .flatMap(names -> names)
          .collect(Collectors.toUnmodifiableSet());

  private ModelFileEntries() {}

  /** Returns the names of the entries with the parameters of each network. */
  static List<String> coefficients(ModelProvenance provenance) {
    return ALL_COEFFICIENTS.subList(0, provenance.networkCount());
  }

  /**
   * Returns the {@link #coefficients}, followed by the adapters' entry if the model has adapters.
   */
  static List<String> arrays(ModelProvenance provenance) {
    return Stream.concat(
            coefficients(provenance).stream(),
            provenance.tunedEncoder().map(encoder -> ModelFile.ADAPTERS).stream())
        .toList();
  }

  static void check(ZipFile zip) {
    List<String> names = zip.stream().limit(KNOWN.size() + 1L).map(ZipEntry::getName).toList();
    names.stream().filter(name -> !KNOWN.contains(name)).forEach(ModelFileEntries::refuse);
    if (new HashSet<>(names).size() != names.size()) {
      throw new InvalidModelException("has a duplicate entry");
    }
    REQUIRED.forEach(name -> require(zip, name));
  }

  /** Checks that the file has the entries of exactly the networks that its provenance states. */
  static void checkNetworks(ZipFile zip, ModelProvenance provenance) {
    arrays(provenance).forEach(name -> require(zip, name));
    if (provenance.adapterParameterCount() == 0 && zip.getEntry(ModelFile.ADAPTERS) != null) {
      refuse(ModelFile.ADAPTERS);
    }
    Stream.concat(
            ALL_COEFFICIENTS.stream().skip(provenance.networkCount()),
            TreeEntries.names(
                IntStream.range(provenance.networkCount(), ModelProvenance.MAX_NETWORKS)))
        .filter(name -> zip.getEntry(name) != null)
        .forEach(ModelFileEntries::refuse);
  }

  private static void require(ZipFile zip, String name) {
    if (zip.getEntry(name) == null) {
      throw new InvalidModelException("lacks the entry " + name);
    }
  }

  private static void refuse(String name) {
    throw new InvalidModelException("has the unknown entry \"" + Words.printable(name) + "\"");
  }
}
