package io.trainyard.guard;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Bans calls that let time pass, and method references to them. Code must wait for a condition, an
 * event, the end of a process or a timer instead.
 */
final class SleepRule {
  private static final Map<Class<?>, Set<String>> SLEEPS =
      Map.of(
          Thread.class, Set.of("sleep", "onSpinWait"),
          TimeUnit.class, Set.of("sleep", "timedWait"),
          LockSupport.class, Set.of("parkNanos", "parkUntil"));

  /** It spins for a condition, because waking a thread takes too long within a training step. */
  private static final String MAY_SPIN = "io.trainyard.data.threads.Pool";

  static final ArchRule RULE =
      noClasses()
          .should()
          .accessTargetWhere(DescribedPredicate.describe("sleeps", SleepRule::sleeps));

  private SleepRule() {}

  private static boolean sleeps(JavaAccess<?> access) {
    AccessTarget target = access.getTarget();
    if (access.getOriginOwner().getName().equals(MAY_SPIN)) {
      return false;
    }
    return SLEEPS.entrySet().stream()
            .anyMatch(sleep ->
                target.getOwner().isEquivalentTo(sleep.getKey())
                    && sleep.getValue().contains(target.getName()))
        || waitsForTime(target);
  }

  /** {@code wait()} without a time limit is allowed, because it waits for a condition. */
  private static boolean waitsForTime(AccessTarget target) {
    return target instanceof CodeUnitAccessTarget method
        && method.getName().equals("wait")
        && !method.getRawParameterTypes().isEmpty()
        && method.getRawParameterTypes().get(0).isEquivalentTo(long.class);
  }
}
