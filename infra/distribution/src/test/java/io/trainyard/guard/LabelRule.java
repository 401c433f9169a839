package io.trainyard.guard;

import com.tngtech.archunit.core.domain.InstanceofCheck;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.internal.label.LabelType;
import java.lang.annotation.Target;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the code that asks which kind of label it has, and that a new kind may have to change. */
final class LabelRule {
  /** Each kind's own code, and the readers, which make the label that a user has asked for. */
  private static final Pattern OWN_PACKAGES =
      Pattern.compile(
          "io\\.trainyard\\.(data\\.(array|folder|picture|recording|sound|table|tags)|engine\\.(detection|tags|forecast)|desktop\\.kind\\.boxes)\\b.*");

  /** The released fields that have a value for one kind only. */
  private static final Pattern FIELD_OF_A_KIND =
      Pattern.compile("(number|tag|box)Label|predicts(Tags|Boxes)");

  private static final List<Class<?>> DESCRIPTIONS =
      List.of(NumberLabel.class, TagLabel.class, BoxLabel.class);

  private LabelRule() {}

  /** The names of their top-level classes. */
  static List<String> filesThatTestTheKind(JavaClasses all) {
    return all.stream()
        .filter(type -> !OWN_PACKAGES.matcher(type.getPackageName()).matches())
        .filter(LabelRule::testsTheKind)
        .filter(type -> DESCRIPTIONS.stream().noneMatch(type::isEquivalentTo))
        .map(type -> type.getName().replaceAll(".*\\.|\\$.*", ""))
        .distinct()
        .sorted()
        .toList();
  }

  private static boolean testsTheKind(JavaClass type) {
    return type.getInstanceofChecks().stream()
            .map(InstanceofCheck::getRawType)
            .anyMatch(LabelRule::isKind)
        || (!isKind(type)
            && type.getFieldAccessesFromSelf().stream().anyMatch(LabelRule::picksAKind))
        || type.getCodeUnitAccessesFromSelf().stream().anyMatch(LabelRule::readsTheFieldOfAKind);
  }

  /** A switch over the enum reads its constants, too. */
  private static boolean picksAKind(JavaFieldAccess access) {
    return access.getTarget().getRawType().isEquivalentTo(LabelKind.class)
        && access.getTargetOwner().isEquivalentTo(LabelKind.class);
  }

  private static boolean readsTheFieldOfAKind(JavaAccess<?> call) {
    return (FIELD_OF_A_KIND.matcher(call.getName()).matches()
            && call.getTargetOwner().getPackageName().startsWith("io.trainyard.contract"))
        || (call.getName().equals("of")
            && DESCRIPTIONS.stream().anyMatch(call.getTargetOwner()::isEquivalentTo));
  }

  private static boolean isKind(JavaClass type) {
    return !type.isInterface()
        && (type.isAssignableTo(LabelType.class) || type.isAssignableTo(Target.class));
  }
}
