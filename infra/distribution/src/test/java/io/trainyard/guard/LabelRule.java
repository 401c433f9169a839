package io.trainyard.guard;

import com.tngtech.archunit.core.domain.AccessTarget;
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
          "io\\.trainyard\\.(data\\.(extension\\.)?(array|detection|folder|picture|recording|sound|table|tags)|engine\\.(extension\\.)?(detection|tags|forecast)|desktop\\.kind\\.boxes)\\b.*");

  /** Methods that have a value for one kind only, or that pass the question for boxes on. */
  private static final Pattern QUESTION =
      Pattern.compile(
          "(number|tag|box)Label|predicts(Tags|Boxes)|numberScale|perItem|hasBoxes|detects\\w*");

  private static final List<Class<?>> DESCRIPTIONS =
      List.of(NumberLabel.class, TagLabel.class, BoxLabel.class);

  private LabelRule() {}

  /** The names of their top-level classes. */
  static List<String> filesThatTestTheKind(JavaClasses all) {
    return all.stream()
        .filter(type -> !OWN_PACKAGES.matcher(type.getPackageName()).matches())
        .filter(LabelRule::testsTheKind)
        .filter(type -> DESCRIPTIONS.stream().noneMatch(type::isEquivalentTo))
        .map(type -> type.getName().replaceAll("\\$.*", ""))
        .distinct()
        .map(name -> name.substring(name.lastIndexOf('.') + 1))
        .sorted()
        .toList();
  }

  private static boolean testsTheKind(JavaClass type) {
    return type.getInstanceofChecks().stream()
            .map(InstanceofCheck::getRawType)
            .anyMatch(LabelRule::isKind)
        || (!isKind(type)
            && type.getFieldAccessesFromSelf().stream().anyMatch(LabelRule::picksAKind))
        || type.getCodeUnitAccessesFromSelf().stream().anyMatch(LabelRule::asksForAKind);
  }

  /** A switch over the enum reads its constants, too. */
  private static boolean picksAKind(JavaFieldAccess access) {
    return access.getTarget().getRawType().isEquivalentTo(LabelKind.class)
        && access.getTargetOwner().isEquivalentTo(LabelKind.class);
  }

  private static boolean asksForAKind(JavaAccess<?> call) {
    JavaClass owner = call.getTargetOwner();
    return (QUESTION.matcher(call.getName()).matches()
            && !owner.getPackageName().startsWith("io.trainyard.data"))
        || (call.getName().equals("of") && DESCRIPTIONS.stream().anyMatch(owner::isEquivalentTo))
        || isYesOrNoAboutALabel(call);
  }

  /** Finds {@code hasClasses()} and its kin by their form, so that a new name does not hide one. */
  private static boolean isYesOrNoAboutALabel(JavaAccess<?> call) {
    JavaClass owner = call.getTargetOwner();
    return (owner.isEquivalentTo(LabelKind.class) || owner.isAssignableTo(LabelType.class))
        && call.getTarget() instanceof AccessTarget.CodeUnitAccessTarget method
        && method.getRawParameterTypes().isEmpty()
        && method.getRawReturnType().isEquivalentTo(boolean.class);
  }

  private static boolean isKind(JavaClass type) {
    return !type.isInterface()
        && (type.isAssignableTo(LabelType.class) || type.isAssignableTo(Target.class));
  }
}
