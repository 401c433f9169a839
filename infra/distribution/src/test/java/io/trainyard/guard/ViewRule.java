package io.trainyard.guard;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.domain.JavaConstructorCall;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the views of the control center that use the REST client. A view is a source file with a
 * class that extends a JavaFX node, creates one, or gets one from a method of the control center.
 */
final class ViewRule {
  private static final String DESKTOP = "io.trainyard.desktop";

  private ViewRule() {}

  /** Returns a description of each place where a view obtains or calls a client. */
  static List<String> usesOfTheClient(JavaClasses all) {
    Set<JavaClass> views = views(all);
    return desktopClasses(all)
        .filter(type -> views.contains(topLevel(type)))
        .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
        .filter(call -> isClient(call.getTargetOwner()) || isClient(returned(call)))
        .map(JavaCodeUnitAccess::getDescription)
        .sorted()
        .toList();
  }

  static Set<JavaClass> views(JavaClasses all) {
    return desktopClasses(all)
        .filter(type ->
            isNode(type)
                || type.getCodeUnitAccessesFromSelf().stream().anyMatch(ViewRule::buildsNode))
        .map(ViewRule::topLevel)
        .collect(Collectors.toSet());
  }

  private static Stream<JavaClass> desktopClasses(JavaClasses all) {
    return all.stream().filter(type -> type.getPackageName().startsWith(DESKTOP));
  }

  private static boolean buildsNode(JavaCodeUnitAccess<?> call) {
    JavaClass owner = call.getTargetOwner();
    return call instanceof JavaConstructorCall
        ? isNode(owner)
        : owner.getPackageName().startsWith(DESKTOP) && isNode(returned(call));
  }

  private static JavaClass returned(JavaCodeUnitAccess<?> call) {
    return call.getTarget().getRawReturnType();
  }

  private static boolean isNode(JavaClass type) {
    return type.isAssignableTo("javafx.scene.Node");
  }

  private static boolean isClient(JavaClass type) {
    return type.getPackageName().startsWith("io.trainyard.client")
        && type.getSimpleName().endsWith("Client");
  }

  private static JavaClass topLevel(JavaClass type) {
    return type.getEnclosingClass().map(ViewRule::topLevel).orElse(type);
  }
}
