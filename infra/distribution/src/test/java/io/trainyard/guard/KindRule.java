package io.trainyard.guard;

import com.tngtech.archunit.core.domain.InstanceofCheck;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.ReferencedClassObject;
import io.trainyard.contract.dataset.Preparation;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the code that asks which kind of data it has, and that a new kind must therefore change.
 */
final class KindRule {
  /** A kind may recognise its own data. */
  private static final Pattern PACKAGE_OF_A_KIND =
      Pattern.compile(
          "io\\.trainyard\\.(data|engine|desktop\\.kind)\\.(table|picture|series|recording)\\b.*");

  private KindRule() {}

  /** The names of their top-level classes. */
  static List<String> filesThatTestTheKind(JavaClasses all) {
    return all.stream()
        .filter(type -> !PACKAGE_OF_A_KIND.matcher(type.getPackageName()).matches())
        .filter(KindRule::testsTheKind)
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
    return (!type.isInterface() && type.isAssignableTo(Preparation.Cases.class))
        || tested.anyMatch(other -> !other.equals(type) && isKind(other));
  }

  private static boolean isKind(JavaClass type) {
    return !type.isInterface() && type.isAssignableTo(Preparation.class);
  }
}
