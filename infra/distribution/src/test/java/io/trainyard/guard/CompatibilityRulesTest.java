package io.trainyard.guard;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import io.trainyard.client.compare.Outcome;
import io.trainyard.contract.internal.compat.NewerJson;
import io.trainyard.contract.internal.compat.ReleasedForm;
import io.trainyard.contract.model.ModelInputs;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.search.SearchView;
import java.util.Set;
import java.util.stream.Stream;

/** Keeps the detours for released clients in one place, and nodes strict. */
@AnalyzeClasses(packages = "io.trainyard", importOptions = ImportOption.DoNotIncludeTests.class)
class CompatibilityRulesTest {
  private static final Set<String> DETOURS =
      Set.of("predict", "predictsTags", "predictsBoxes", "preparation", "series", "other");

  private CompatibilityRulesTest() {}

  @ArchTest
  static void onlyTheReleasedFormReadsADetour(JavaClasses all) {
    noClasses()
        .that()
        .doNotBelongToAnyOf(ReleasedForm.class)
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe("it is a detour", CompatibilityRulesTest::readsADetour))
        .check(all);
  }

  @ArchTest
  static void nodesReadNoStandIns(JavaClasses all) {
    noClasses()
        .that()
        .resideInAnyPackage(
            "io.trainyard.node..",
            "io.trainyard.store..",
            "io.trainyard.engine..",
            "io.trainyard.data..")
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(NewerJson.class)
        .check(all);
  }

  private static boolean readsADetour(JavaAccess<?> access) {
    return DETOURS.contains(access.getName())
        && !access.getOriginOwner().equals(access.getTargetOwner())
        && Stream.of(
                RunSpec.class, RunView.class, SearchView.class, Outcome.class, ModelInputs.class)
            .anyMatch(access.getTargetOwner()::isEquivalentTo);
  }
}
