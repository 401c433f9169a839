package io.trainyard.guard;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import java.io.ObjectInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Enforces the dependencies that docs/contribute/architecture.md allows between modules and
 * packages. Those between the modules of the node need no rule, because the compiler checks them.
 */
@AnalyzeClasses(packages = "io.trainyard", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
  private static final String EXTENSIONS = "io.trainyard.*.extension..";
  private static final String[] MATHS = {
    "org.deeplearning4j..", "org.nd4j..", "org.bytedeco..", "ai.onnxruntime..", "ai.djl.."
  };
  private static final String[] NETWORK = {
    "org.apache.kafka..",
    "io.vertx..",
    "io.netty..",
    "io.lettuce..",
    "com.datastax..",
    "okhttp3..",
    "java.net.http.."
  };

  /** The modules that each may use, besides contract and system. */
  private static final Map<String, List<String>> MAY_USE =
      Map.of(
          "system",
          List.of(),
          "client",
          List.of(),
          "data",
          List.of(),
          "engine",
          List.of("data", "simd"),
          "store",
          List.of(),
          "node",
          List.of("client", "data", "engine", "store"),
          "localcluster",
          List.of(),
          "cli",
          List.of("client", "localcluster"),
          "desktop",
          List.of("client", "localcluster"),
          "tools",
          List.of("client", "localcluster", "cli", "desktop"));

  /** The layers of desktop-app/README.md, from the top, with their packages. */
  private static final List<List<String>> DESKTOP_LAYERS =
      List.of(
          List.of("shell"),
          List.of("page"),
          List.of("shared"),
          List.of("label"),
          List.of("kind"),
          List.of("context"),
          List.of("control", "chart", "log"),
          List.of("cluster", "live", "preferences"),
          List.of("task", "text", "theme"));

  @ArchTest static final ArchTests records = ArchTests.in(RecordRule.class);

  @ArchTest
  static void eachModuleUsesOnlyThoseThatItMay(JavaClasses all) {
    MAY_USE.forEach((module, others) -> {
      String[] allowed =
          Stream.concat(Stream.of(module, "contract", "system"), others.stream())
              .map(name -> "io.trainyard." + name + "..")
              .toArray(String[]::new);
      classes()
          .that()
          .resideInAPackage(allowed[0])
          .should()
          .onlyDependOnClassesThat(
              resideOutsideOfPackage("io.trainyard..").or(resideInAnyPackage(allowed)))
          .check(all);
    });
  }

  @ArchTest
  static final ArchRule onlyTheEngineUsesTheMathsLibrary =
      noClasses()
          .that()
          .resideOutsideOfPackage("io.trainyard.engine..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(MATHS);

  @ArchTest
  static final ArchRule engineAndDataUseNoNetworkOrStore =
      noClasses()
          .that()
          .resideInAnyPackage("io.trainyard.engine..", "io.trainyard.data..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(NETWORK);

  /** The extensions use the core, and of the core only the list of kinds names them. */
  @ArchTest
  static final ArchRule thePackagesOfTheEngineFormNoCircle =
      SlicesRuleDefinition.slices()
          .matching("io.trainyard.engine.(*)..")
          .should()
          .beFreeOfCycles()
          .ignoreDependency(simpleName("ModelKinds"), resideInAnyPackage(EXTENSIONS));

  @ArchTest
  static final ArchRule thePackagesOfTheCommandLineFormNoCircle =
      SlicesRuleDefinition.slices().matching("io.trainyard.cli.(*)..").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule noCommandUsesTheEntryPointOfTheCommandLine =
      noClasses()
          .that()
          .resideInAPackage("io.trainyard.cli.*..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.trainyard.cli");

  /** The control center reads its charts from Kafka itself. */
  @ArchTest
  static final ArchRule onlyTheStoresUseTheDrivers =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "io.trainyard.store..", "io.trainyard.desktop.live..", "io.trainyard.services..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "org.apache.kafka..", "com.datastax..", "io.lettuce..", "org.sqlite..", "java.sql..");

  @ArchTest
  static final ArchRule oneClassOfTheNodeKnowsTheKindsOfStores =
      noClasses()
          .that()
          .resideOutsideOfPackage("io.trainyard.store..")
          .and()
          .doNotHaveSimpleName("ConfiguredStores")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.trainyard.store.cluster..",
              "io.trainyard.store.embedded..",
              "io.trainyard.store.kafka..",
              "io.trainyard.store.cassandra..",
              "io.trainyard.store.redis..");

  /** The lists of kinds, and the exceptions of docs/decisions/0058-modules.md. */
  @ArchTest
  static void theCoreKnowsTheExtensionsOnlyThroughItsLists(JavaClasses all) {
    assertThat(
            all.stream()
                .filter(resideOutsideOfPackage(EXTENSIONS))
                .filter(type ->
                    type.getDirectDependenciesFromSelf().stream()
                        .map(Dependency::getTargetClass)
                        .anyMatch(resideInAnyPackage(EXTENSIONS)))
                .map(type -> type.getName().replaceAll(".*\\.|\\$.*", "")))
        .containsOnly(
            "AttemptTrees",
            "BoxAdditions",
            "DataKinds",
            "DetectedObjects",
            "DetectorRecipes",
            "ImprovementFinder",
            "ModelKinds",
            "RunDatasets",
            "TreeJobs");
  }

  @ArchTest
  static final ArchRule theRunProtocolUsesNoInputOrOutput =
      classes()
          .that()
          .resideInAPackage("io.trainyard.node.run..")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "io.trainyard.node.run..",
              "io.trainyard.contract..",
              "java.lang..",
              "java.util..",
              "java.math..",
              "java.time..",
              "org.pcollections..",
              "org.jspecify..");

  @ArchTest
  static final ArchRule theContractUsesOnlySmallLibraries =
      classes()
          .that()
          .resideInAPackage("io.trainyard.contract..")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "io.trainyard.contract..",
              "java..",
              "com.fasterxml.jackson..",
              "de.siegmar.fastcsv..",
              "org.mozilla.universalchardet..",
              "org.jspecify..");

  @ArchTest
  static final ArchRule onlyTheClientAndDownloadsUseOkHttp =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "io.trainyard.client..", "..system.download..", "..system.http..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("okhttp3..", "okio..");

  @ArchTest
  static final ArchRule theContractStartsNoProcessAndOpensNoConnection =
      noClasses()
          .that()
          .resideInAPackage("io.trainyard.contract..")
          .should()
          .dependOnClassesThat()
          .haveNameMatching(
              "java\\.lang\\.Process.*|java\\.net\\.(http\\..*|.*Socket|.*Connection)");

  @ArchTest
  static final ArchRule theSimdLayersUseOnlyTheJdk =
      classes()
          .that()
          .resideInAPackage("io.trainyard.simd..")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "io.trainyard.simd..",
              "java..",
              "jdk.incubator.vector..",
              "com.sun.management..",
              "org.jspecify..");

  @ArchTest
  static final ArchRule theDesktopDoesNotUseTheStoresOfTheNode =
      noClasses()
          .that()
          .resideInAPackage("io.trainyard.desktop..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.vertx..", "io.lettuce..", "com.datastax..");

  @ArchTest
  static final ArchRule onlyTheLivePackageOfTheDesktopUsesKafka =
      noClasses()
          .that()
          .resideInAPackage("io.trainyard.desktop..")
          .and()
          .resideOutsideOfPackage("io.trainyard.desktop.live..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.apache.kafka..");

  /** Each package counts for itself, so a parent and its child cannot use each other either. */
  @ArchTest
  static final ArchRule thePackagesOfTheDesktopFormNoCycle =
      SlicesRuleDefinition.slices().matching("io.trainyard.desktop.(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule noPageOfTheDesktopKnowsAnother =
      SlicesRuleDefinition.slices()
          .matching("io.trainyard.desktop.page.(*)..")
          .should()
          .notDependOnEachOther();

  @ArchTest
  static void noLayerOfTheDesktopUsesAHigherOne(JavaClasses all) {
    List<String> higher = new ArrayList<>(List.of("io.trainyard.desktop"));
    for (List<String> layer : DESKTOP_LAYERS) {
      List<String> own = layer.stream().map(name -> "io.trainyard.desktop." + name + "..").toList();
      noClasses()
          .that()
          .resideInAnyPackage(own.toArray(String[]::new))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(higher.toArray(String[]::new))
          .check(all);
      higher.addAll(own);
    }
  }

  @ArchTest
  static void eachPackageOfTheDesktopBelongsToALayer(JavaClasses all) {
    assertThat(all.getPackage("io.trainyard.desktop").getSubpackages())
        .map(JavaPackage::getRelativeName)
        .containsExactlyInAnyOrderElementsOf(
            DESKTOP_LAYERS.stream().flatMap(List::stream).toList());
  }

  @ArchTest
  static void noViewUsesTheRestClient(JavaClasses all) {
    assertThat(ViewRule.views(all))
        .map(JavaClass::getSimpleName)
        .contains("StorageCard", "RunsPage", "FineTuneButton");
    assertThat(ViewRule.usesOfTheClient(all)).isEmpty();
  }

  @ArchTest
  static final ArchRule onlyTheDesktopUsesJavaFx =
      noClasses()
          .that()
          .resideOutsideOfPackages("io.trainyard.desktop..", "io.trainyard.tools.window..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("javafx..");

  @ArchTest
  static final ArchRule routesUseServicesOnlyThroughInterfaces =
      noClasses()
          .that()
          .resideInAPackage("io.trainyard.node.http..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.trainyard.store..", "io.trainyard.node.cache..", "io.trainyard.node.messaging..");

  @ArchTest
  static final ArchRule nothingUsesJavaDeserialization =
      noClasses().should().dependOnClassesThat().areAssignableTo(ObjectInputStream.class);

  @ArchTest
  static void onlyTheListsOfKindsTestWhichKindOfDataTheyHave(JavaClasses all) {
    assertThat(KindRule.filesThatTestTheKind(all))
        .containsExactly("DataKinds", "Hyperparameters", "KindViews", "ModelKinds");
  }

  /** Other code lets the label's type, target or presenter do the work. */
  @ArchTest
  static void atMostFiftyFilesAskWhichKindOfLabelTheyHave(JavaClasses all) {
    assertThat(LabelRule.filesThatTestTheKind(all)).hasSizeLessThanOrEqualTo(50);
  }

  /** Of these, only DatasetKind and ModelKinds compare the string; the others write it. */
  @ArchTest
  static void nothingElseCanCompareTheStringOfAKind(JavaClasses all) {
    assertThat(KindRule.filesThatSpellAKind(all))
        .containsExactly(
            "DatasetKind",
            "DatasetManifest",
            "DatasetView",
            "IdxDatasetReader",
            "ModelKinds",
            "SyntheticDigitDataset");
  }

  @ArchTest
  static final ArchRule nothingBlocksTheCommonPool =
      noClasses()
          .should()
          .callMethod(CompletableFuture.class, "supplyAsync", Supplier.class)
          .orShould()
          .callMethod(CompletableFuture.class, "runAsync", Runnable.class)
          .because("it has one thread on two cores, and also reports the end of child processes");

  @ArchTest static final ArchRule nothingSleeps = SleepRule.RULE;
}
