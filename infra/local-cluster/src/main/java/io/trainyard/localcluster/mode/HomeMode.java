package io.trainyard.localcluster.mode;

import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.SystemRequirements;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The one rule for what starts in a home while nothing runs there, and for when data moves. Reads
 * the folders at each call and changes nothing.
 *
 * @param onNetworkDrive is asked only if it matters
 */
public record HomeMode(TrainyardHome home, BooleanSupplier onNetworkDrive) {
  private static final Pattern ONE_DRIVE = Pattern.compile("[/\\\\]OneDrive( ?-.+)?[/\\\\]");

  public static HomeMode of(TrainyardHome home) {
    return new HomeMode(home, () -> NetworkDrive.holds(home.folder()));
  }

  /** Returns the joined cluster, else the first topology with data, else the embedded mode. */
  public Topology topology() {
    if (isJoined()) {
      return Topology.joined(Topology.standard().workers());
    }
    return withData().stream()
        .findFirst()
        .orElseGet(() -> needsCluster() ? Topology.standard() : Topology.embedded());
  }

  private boolean needsCluster() {
    return !SystemRequirements.isWindows() && onNetworkDrive.getAsBoolean();
  }

  /** Returns whether a reading command or a window starts it, because it is quick and has data. */
  public boolean startsForReading() {
    return !isJoined() && hasData(Topology.embedded());
  }

  public boolean hasData(Topology topology) {
    return withData().stream().anyMatch(candidate -> candidate.name().equals(topology.name()));
  }

  /** A move that is committed counts as complete. */
  private List<Topology> withData() {
    Optional<MoveCommit> move = MoveCommit.pending(home);
    return Topology.withOwnData().stream()
        .filter(candidate -> move.isEmpty() || !move.get().from().equals(candidate.name()))
        .filter(candidate ->
            LocalClusterFolder.of(home, candidate).hasData()
                || move.filter(known -> known.to().equals(candidate.name())).isPresent())
        .toList();
  }

  private boolean isJoined() {
    return Files.exists(home.joinedClusterFile());
  }

  /** Plans a start in the home's current mode, which moves no data. */
  public StartPlan plan() {
    Topology topology = topology();
    return topology.isCluster() && withData().isEmpty()
        ? new StartPlan(
            this,
            topology,
            null,
            List.of(networkDriveSentence() + " A local cluster runs instead."))
        : plan(topology);
  }

  /** Plans the start of this topology. If it has no data, that of the other mode moves into it. */
  public StartPlan plan(Topology wanted) {
    if (wanted.isJoined()) {
      return new StartPlan(this, wanted, null, List.of());
    }
    List<Topology> others = new ArrayList<>(withData());
    boolean hasData = others.removeIf(candidate -> candidate.name().equals(wanted.name()));
    Optional<Topology> source =
        others.stream()
            .filter(candidate -> !hasData && wanted.masters() > 0)
            .filter(candidate -> candidate.isEmbedded() != wanted.isEmbedded())
            .findFirst();
    source.ifPresent(others::remove);
    Stream<String> notes = others.stream().map(other -> note(wanted, other));
    return new StartPlan(
        this, wanted, source.orElse(null), Stream.concat(notes, oneDriveNote(hasData)).toList());
  }

  private Stream<String> oneDriveNote(boolean hasData) {
    return !hasData && ONE_DRIVE.matcher(home.folder().toString()).find()
        ? Stream.of(
            home.folder()
                + " is in OneDrive, which uploads your data and access token, and damages the"
                + " database if two computers use it. Better set TRAINYARD_HOME to another folder.")
        : Stream.empty();
  }

  String networkDriveSentence() {
    return home.folder() + " is on a network drive, where the embedded mode cannot keep data.";
  }

  private static String note(Topology wanted, Topology other) {
    return ("This home also has data of %s, which %s does not show. `%s` opens that data, and `%s`"
            + " this.")
        .formatted(
            other.description(),
            wanted.description(),
            command(other, wanted),
            command(wanted, other));
  }

  /** One local cluster does not replace another by itself. */
  private static String command(Topology wanted, Topology running) {
    if (wanted.isEmbedded()) {
      return "trainyard --cluster embedded up";
    }
    return (running.isEmbedded() ? "" : "trainyard down; ")
        + (wanted.name().equals(Topology.full().name()) ? "trainyard up --full" : "trainyard up");
  }
}
