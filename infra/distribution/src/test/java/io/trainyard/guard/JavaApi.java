package io.trainyard.guard;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The public and protected API of classes as text: one line for each class and each member.
 * Signatures show types without their packages.
 */
final class JavaApi {
  private static final Pattern PACKAGE = Pattern.compile("([a-z]\\w*\\.)+(?=[A-Z])");
  private static final Set<String> OF_EVERY_OBJECT = Set.of("equals", "hashCode", "toString");
  private static final Set<String> OF_EVERY_ENUM = Set.of("values", "valueOf");

  /** Public only because other modules of Trainyard use it. */
  private static final String INTERNAL = "io.trainyard.contract.internal.";

  private JavaApi() {}

  /** The API of all classes in these packages and their subpackages, except internal ones. */
  static NavigableSet<String> ofPackages(String... packages) {
    return classes(packages).flatMap(JavaApi::lines).collect(Collectors.toCollection(TreeSet::new));
  }

  static Stream<Class<?>> classes(String... packages) {
    return new ClassFileImporter()
        .importPackages(packages).stream()
            .filter(type -> !type.getName().startsWith(INTERNAL))
            .map(JavaClass::reflect);
  }

  /** The lines of all constructors of a public record but the canonical one. */
  static Stream<String> secondaryConstructors(Class<?> type) {
    if (!type.isRecord() || !isExposed(type)) {
      return Stream.empty();
    }
    Object[] canonical =
        Arrays.stream(type.getRecordComponents()).map(RecordComponent::getType).toArray();
    return Arrays.stream(type.getConstructors())
        .filter(constructor -> !Arrays.equals(constructor.getParameterTypes(), canonical))
        .map(constructor -> type.getName() + " " + line(constructor));
  }

  static Stream<String> lines(Class<?> type) {
    if (!isExposed(type)) {
      return Stream.empty();
    }
    RecordComponent[] components = type.isRecord() ? type.getRecordComponents() : null;
    Set<String> accessors =
        components == null
            ? Set.of()
            : Arrays.stream(components).map(RecordComponent::getName).collect(Collectors.toSet());
    Stream<String> members =
        Stream.of(
                Arrays.stream(type.getDeclaredConstructors())
                    .filter(JavaApi::isExposed)
                    .map(JavaApi::line),
                Stream.concat(
                        Arrays.stream(type.getFields()), protectedOf(type.getDeclaredFields()))
                    .filter(JavaApi::isOurs)
                    .map(JavaApi::line),
                Stream.concat(
                        Arrays.stream(type.getMethods()), protectedOf(type.getDeclaredMethods()))
                    .filter(JavaApi::isOurs)
                    .filter(method -> !isImplied(method, type))
                    .map(method -> line(method, accessors)))
            .flatMap(lines -> lines);
    return Stream.concat(Stream.of(""), members.map(line -> " " + line))
        .map(line -> type.getName() + line);
  }

  private static boolean isExposed(Class<?> type) {
    return isExposed(type.getModifiers())
        && !type.isAnonymousClass()
        && (type.getEnclosingClass() == null || isExposed(type.getEnclosingClass()));
  }

  private static boolean isExposed(Member member) {
    return isExposed(member.getModifiers()) && !member.isSynthetic();
  }

  private static boolean isExposed(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  private static <T extends Member> Stream<T> protectedOf(T[] members) {
    return Arrays.stream(members).filter(member -> Modifier.isProtected(member.getModifiers()));
  }

  /** False for members that are inherited from the JDK. */
  private static boolean isOurs(Member member) {
    return !member.isSynthetic() && member.getDeclaringClass().getName().startsWith("io.trainyard");
  }

  private static boolean isImplied(Method method, Class<?> type) {
    return OF_EVERY_OBJECT.contains(method.getName())
        || (type.isEnum() && OF_EVERY_ENUM.contains(method.getName()));
  }

  private static String line(Constructor<?> constructor) {
    return "constructor(" + types(constructor.getGenericParameterTypes()) + ")";
  }

  private static String line(Field field) {
    return field.isEnumConstant()
        ? "constant " + field.getName()
        : "field " + isStatic(field) + field.getName() + ": " + name(field.getGenericType());
  }

  private static String line(Method method, Set<String> accessors) {
    String result = ": " + name(method.getGenericReturnType());
    return accessors.contains(method.getName()) && method.getParameterCount() == 0
        ? "component " + method.getName() + result
        : "method "
            + isStatic(method)
            + method.getName()
            + "("
            + types(method.getGenericParameterTypes())
            + ")"
            + result;
  }

  private static String isStatic(Member member) {
    return Modifier.isStatic(member.getModifiers()) ? "static " : "";
  }

  private static String types(Type[] types) {
    return Arrays.stream(types).map(JavaApi::name).collect(Collectors.joining(", "));
  }

  private static String name(Type type) {
    return PACKAGE.matcher(type.getTypeName()).replaceAll("");
  }
}
