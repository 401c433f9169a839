package io.trainyard.guard;

import com.tngtech.archunit.core.domain.InstanceofCheck;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.domain.ReferencedClassObject;
import io.trainyard.contract.dataset.PicturePreparationFinder;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.internal.kind.DatasetKind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the code that asks which kind of data it has, and that a new kind must therefore change.
 */
final class KindRule {
  /** A kind may recognise its own data, in the packages that are named after it. */
  private static final Pattern PACKAGE_OF_A_KIND =
      Pattern.compile(
          Stream.of(DatasetKind.values())
              .map(kind -> kind.name().toLowerCase(Locale.ROOT))
              .collect(
                  Collectors.joining(
                      "|",
                      "io\\.trainyard\\.(data|engine|desktop\\.kind)\\.(extension\\.)?(recording|",
                      ")\\b.*")));

  private KindRule() {}

  /** The names of their top-level classes. */
  static List<String> filesThatTestTheKind(JavaClasses all) {
    return filesOutsideTheKinds(all, KindRule::testsTheKind);
  }

  /** The files that have the string of a kind: only they can compare a manifest's kind with it. */
  static List<String> filesThatSpellAKind(JavaClasses all) {
    return filesOutsideTheKinds(all, KindRule::spellsAKind);
  }

  private static List<String> filesOutsideTheKinds(JavaClasses all, Predicate<JavaClass> wanted) {
    return all.stream()
        .filter(type -> !PACKAGE_OF_A_KIND.matcher(type.getPackageName()).matches())
        // It belongs to the pictures, but is released and so cannot move to their package.
        .filter(type -> !type.isEquivalentTo(PicturePreparationFinder.class))
        .filter(wanted)
        .map(type -> type.getName().replaceAll(".*\\.|\\$.*", ""))
        .distinct()
        .sorted()
        .toList();
  }

  private static boolean testsTheKind(JavaClass type) {
    Stream<JavaClass> tested =
        Stream.concat(
            type.getInstanceofChecks().stream().map(InstanceofCheck::getRawType),
            type.getReferencedClassObjects().stream().map(ReferencedClassObject::getRawType));
    return switchesOverKinds(type)
        || tested.anyMatch(other -> !other.equals(type) && isKind(other))
        || type.getFieldAccessesFromSelf().stream().anyMatch(KindRule::picksAKind);
  }

  /** A switch over the enum reads its constants, too. */
  private static boolean picksAKind(JavaFieldAccess access) {
    return access.getTarget().getRawType().isEquivalentTo(DatasetKind.class)
        && access.getTargetOwner().isEquivalentTo(DatasetKind.class)
        && !access.getOriginOwner().isEquivalentTo(DatasetKind.class);
  }

  /** The compiler copies constant strings into the class file, where ArchUnit does not see them. */
  private static boolean spellsAKind(JavaClass type) {
    return Stream.of(DatasetKind.values()).map(DatasetKind::key).anyMatch(bytesOf(type)::contains);
  }

  /** ArchUnit does not see the cases of a switch over types either. */
  private static boolean switchesOverKinds(JavaClass type) {
    String bytes = bytesOf(type);
    return bytes.contains("typeSwitch")
        && Stream.of(Preparation.class.getPermittedSubclasses())
            .anyMatch(kind -> bytes.contains(kind.getSimpleName()));
  }

  private static String bytesOf(JavaClass type) {
    try (InputStream file = type.getSource().orElseThrow().getUri().toURL().openStream()) {
      return new String(file.readAllBytes(), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isKind(JavaClass type) {
    return !type.isInterface() && type.isAssignableTo(Preparation.class);
  }
}
