package io.trainyard.localcluster.sharing;

import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.home.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The invitations to a cluster and the computers that have joined it, in a file that exists while
 * the cluster is shared. Only the gateway changes it. Thread-safe.
 */
public final class ClusterMembers {
  static final Duration INVITATION_VALID = Duration.ofHours(24);

  public static final String WRONG_TOKEN = "The token is wrong";

  private final Path file;
  private final Clock clock;
  private Content content;

  /** Secrets are stored as hashes. */
  private record Content(List<Invitation> invitations, List<Computer> computers) {}

  private record Invitation(String secretHash, Instant until) {}

  private record Computer(String name, String secretHash, Instant joined) {}

  /**
   * @param file which is empty if nobody has been invited yet
   */
  ClusterMembers(Path file, Clock clock) throws IOException {
    this.file = file;
    this.clock = clock;
    this.content =
        Files.size(file) > 0
            ? Json.read(Files.readAllBytes(file), Content.class)
            : new Content(List.of(), List.of());
  }

  /** Returns the secret of a new invitation, which admits one computer. */
  synchronized String invite() throws IOException {
    String secret = Secrets.random();
    List<Invitation> invitations = new ArrayList<>(content.invitations());
    invitations.removeIf(old -> old.until().isBefore(clock.instant()));
    invitations.add(new Invitation(Secrets.hash(secret), clock.instant().plus(INVITATION_VALID)));
    save(new Content(invitations, content.computers()));
    return secret;
  }

  /**
   * Uses up an invitation.
   *
   * @param wanted gets a number if another computer has this name
   * @param host the name of the sharing computer
   * @return the secret of the computer
   * @throws GatewayRefusal if there is no such invitation
   */
  synchronized String join(String invitation, String wanted, String host) throws IOException {
    Invitation found = valid(invitation);
    String name = freeName(wanted, host);
    String secret = Secrets.random();
    List<Invitation> invitations = new ArrayList<>(content.invitations());
    invitations.remove(found);
    List<Computer> computers = new ArrayList<>(content.computers());
    computers.add(new Computer(name, Secrets.hash(secret), clock.instant()));
    save(new Content(invitations, computers));
    return secret;
  }

  private String freeName(String wanted, String host) {
    return Stream.concat(
            Stream.of(wanted),
            IntStream.rangeClosed(2, content.computers().size() + 2)
                .mapToObj(number -> ComputerName.numbered(wanted, number)))
        .filter(
            name ->
                !name.equals(host)
                    && content.computers().stream()
                        .noneMatch(computer -> computer.name().equals(name)))
        .findFirst()
        .orElseThrow();
  }

  /** Throws a {@link GatewayRefusal} if there is no such invitation. */
  synchronized void checkInvitation(String invitation) {
    var unused = valid(invitation);
  }

  private Invitation valid(String invitation) {
    String hash = Secrets.hash(invitation);
    return content.invitations().stream()
        .filter(
            issued -> issued.secretHash().equals(hash) && issued.until().isAfter(clock.instant()))
        .findFirst()
        .orElseThrow(
            () ->
                new GatewayRefusal(
                    WRONG_TOKEN
                        + ", used or more than 24 hours old; type `trainyard up"
                        + " --share` on the other computer to get a new one."));
  }

  synchronized Optional<String> computer(String secret) {
    String hash = Secrets.hash(secret);
    return content.computers().stream()
        .filter(computer -> computer.secretHash().equals(hash))
        .map(Computer::name)
        .findFirst();
  }

  synchronized void remove(String name) throws IOException {
    save(
        new Content(
            content.invitations(),
            content.computers().stream()
                .filter(computer -> !computer.name().equals(name))
                .toList()));
  }

  /** Without the file, the cluster is no longer shared, and this process is about to end. */
  private void save(Content next) throws IOException {
    if (!Files.exists(file)) {
      throw new GatewayRefusal("The cluster is no longer shared.");
    }
    PrivateFile.writeJson(file, next);
    content = next;
  }
}
