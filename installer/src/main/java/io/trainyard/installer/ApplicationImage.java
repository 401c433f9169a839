package io.trainyard.installer;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Fills an application image with the whole program. jpackage has made the image with a Java
 * runtime and the control center only.
 *
 * @param sources the root of the built source tree
 * @param app the image's folder for the program
 */
record ApplicationImage(
    Path sources, Path app, String version, Instant modifiedTime, PackagedJdk jdk) {
  /** The modules that have their own class path. */
  private static final List<String> MODULES =
      List.of(
          "infra/cli",
          "desktop-app",
          "worker-node/node",
          "infra/services/kafka",
          "infra/services/cassandra",
          "infra/services/redis");

  /** What the build has downloaded for Windows: {@code lib} and {@code visual-cpp}. */
  private static final String FOR_WINDOWS = "installer/target/windows";

  private static final String FONTS =
      "desktop-app/src/main/resources/io/trainyard/desktop/theme/fonts";

  /** Windows has no local cluster, because Cassandra has no build for it. */
  private static final Set<String> NOT_ON_WINDOWS = Set.of("kafka", "cassandra", "redis");

  /** A rehearsal with the image's own Java creates these files again. */
  private static final Set<String> MADE_BY_REHEARSAL =
      Set.of("archive", "natives", "rehearsal", "BUILT");

  /** Files of a cluster in containers that was started from the source tree. */
  private static final Set<String> NOT_PUBLISHED =
      Set.of("secrets", "mnist", ".env", "docker-compose.override.yml");

  /** Copies everything that the image lacks. Only the rehearsal is then missing. */
  void fill(String runtimes) throws IOException {
    NativePlatform platform = jdk.platform();
    Path distribution = sources.resolve("infra/distribution/target/trainyard");
    Set<String> without = new TreeSet<>(MADE_BY_REHEARSAL);
    if (isForWindows()) {
      without.addAll(NOT_ON_WINDOWS);
    }
    DirectoryTree.copy(distribution, app, without);
    if (isForWindows()) {
      adaptToWindows();
    }
    if (platform.system() == NativePlatform.Os.LINUX) {
      copyCompose();
    }
    DirectoryTree.copy(sources.resolve("installer/src/linux/menu"), app.resolve("menu"), Set.of());
    Files.copy(sources.resolve("LICENSE"), app.resolve("LICENSE"));
    writeNoticesAndBill(runtimes);
    for (Path jar : jars()) {
      new SlimJar(jar, platform).rewrite();
    }
    DirectoryTree.setModifiedTime(app, FileTime.from(modifiedTime));
  }

  boolean isForWindows() {
    return jdk.platform().system() == NativePlatform.Os.WINDOWS;
  }

  /** The distribution may have been built on Linux, with the native libraries for that. */
  private void adaptToWindows() throws IOException {
    for (Path jar : jars()) {
      if (jdk.platform().isJarOfOtherPlatform(jar.getFileName().toString())) {
        Files.delete(jar);
      }
    }
    Path downloads = sources.resolve(FOR_WINDOWS);
    DirectoryTree.copy(downloads.resolve("lib"), app.resolve("lib"), Set.of());
    new WindowsImage(app.resolve("..").normalize(), downloads.resolve("visual-cpp")).adapt();
  }

  /** The image of the nodes is built from the jars of this package, which are for Linux. */
  private void copyCompose() throws IOException {
    DirectoryTree.copy(
        sources.resolve("infra/compose"), app.resolve("infra/compose"), NOT_PUBLISHED);
    Files.createDirectories(app.resolve("infra/compose/mnist"));
    Files.writeString(app.resolve("infra/compose/.env"), "COMPOSE_PROJECT_NAME=trainyard\n");
    DirectoryTree.copy(
        sources.resolve("infra/monitoring"),
        app.resolve("infra/monitoring"),
        Set.of("samples", "alerts.test.yml"));
    DirectoryTree.copy(sources.resolve("infra/server"), app.resolve("infra/server"), Set.of());
    Path dockerfile = app.resolve("infra/compose/node/Dockerfile");
    Files.writeString(dockerfile, NodeDockerfile.ofJars(Files.readString(dockerfile)));
    Files.copy(sources.resolve("installer/src/dockerignore"), app.resolve(".dockerignore"));
  }

  private void writeNoticesAndBill(String runtimes) throws IOException {
    Path inside = sources.resolve("installer/src/notices");
    ThirdPartyNotices notices = new ThirdPartyNotices();
    Set<String> others = new TreeSet<>();
    for (Path jar : jars()) {
      String name = jar.getFileName().toString();
      if (!name.endsWith("-" + version + ".jar")) {
        others.add(name);
        notices.read(jar);
      }
    }
    for (Path texts : List.of(inside.resolve("licences"), sources.resolve(FONTS))) {
      for (Path text : DirectoryTree.list(texts)) {
        if (text.toString().endsWith(".txt")) {
          notices.add(text.getFileName().toString().replace(".txt", ""), Files.readString(text));
        }
      }
    }
    List<Path> bills = new ArrayList<>();
    MODULES.forEach(module -> bills.add(sources.resolve(module).resolve("target/bom.json")));
    if (isForWindows()) {
      Path downloads = sources.resolve(FOR_WINDOWS);
      bills.add(downloads.resolve("bom.json"));
      notices.add(
          "Visual C++ runtime",
          Files.readString(downloads.resolve("visual-cpp/info/licenses/LICENSE.TXT")));
    }
    BillOfMaterials bill = BillOfMaterials.of(bills, others, inside.resolve("inside.json"));
    bill.write(app.resolve("bill-of-materials.cdx.json"), version, modifiedTime.toString());
    notices.write(app.resolve("THIRD-PARTY-NOTICES.txt"), bill.parts().values());
    SourceOffer offer = new SourceOffer(version, runtimes, bill.parts().values());
    Files.writeString(
        app.resolve(SourceOffer.FILE),
        offer.fill(Files.readString(inside.resolve(SourceOffer.FILE))));
  }

  private List<Path> jars() throws IOException {
    return DirectoryTree.list(app.resolve("lib")).stream()
        .filter(file -> file.toString().endsWith(".jar"))
        .toList();
  }

  /**
   * Starts and stops every program once with the image's Java, which creates the class archives.
   * The native libraries stay in their jars, because the first start of a cluster unpacks them into
   * the user's folder.
   */
  void rehearse() throws IOException, InterruptedException {
    run(Redirect.INHERIT, "rehearse", "--window");
    DirectoryTree.delete(app.resolve("lib/natives"));
  }

  /** Writes the file for command completion in shells. */
  void addCompletion() throws IOException, InterruptedException {
    run(Redirect.to(app.resolve("menu/completion.bash").toFile()), "completion");
  }

  private void run(Redirect output, String... words) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(app.resolve("bin/trainyard").toString()));
    command.addAll(List.of(words));
    Process process = new ProcessBuilder(command).inheritIO().redirectOutput(output).start();
    if (process.waitFor() != 0) {
      throw new IOException("This command failed: " + String.join(" ", command));
    }
  }
}
