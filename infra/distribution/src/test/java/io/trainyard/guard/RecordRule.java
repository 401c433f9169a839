package io.trainyard.guard;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.ArchTest;
import java.util.List;

/**
 * Checks that each record has only its canonical constructor. Overloads that fill in defaults hide
 * from their callers that a record has grown. A common case gets a named static factory instead.
 */
final class RecordRule {
  private RecordRule() {}

  @ArchTest
  static void aRecordHasOneConstructor(JavaClasses all) {
    List<JavaClass> records = all.stream().filter(JavaClass::isRecord).toList();

    assertThat(records).isNotEmpty();
    assertThat(records).filteredOn(type -> type.getConstructors().size() > 1).isEmpty();
  }
}
