package io.trainyard.localcluster.sharing;

import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.home.PrivateFile;
import io.trainyard.localcluster.home.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The invitations to a cluster and the computers that have joined it, in a file that exists while
 * the cluster is shared. Only the gateway changes it. Thread-safe.
 */
public final class ClusterMembers {
  static final Duration INVITATION_VALID = Duration.ofHours(24);

  public static final String WRONG_TOKEN = "The token is wrong";

  private final Path file;
  private final Clock clock;
  private volatile Content content;

  /** Secrets are stored as hashes. */
  record Content(List<Invited> invitations, List<Computer> computers) {}

  /** Without a person, the computer gets the rights of the host. */
  record Invited(String secretHash, Instant until, @Nullable String person) {}

  record Computer(
      String name,
      String secretHash,
      Instant joined,
      @Nullable String person,
      @Nullable String tokenId) {}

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

  Content content() {
    return content;
  }

  /** Returns the secret of a new invitation, which admits one computer. */
  synchronized String invite(@Nullable String person) throws IOException {
    String secret = Secrets.random();
    List<Invited> invitations = new ArrayList<>(content.invitations());
    invitations.removeIf(old -> old.until().isBefore(clock.instant()));
    invitations.add(
        new Invited(Secrets.hash(secret), clock.instant().plus(INVITATION_VALID), person));
    save(new Content(invitations, content.computers()));
    return secret;
  }

  /**
   * Uses up an invitation.
   *
   * @param name a {@link #freeName}
   * @return the secret of the computer
   * @throws GatewayRefusal if there is no such invitation
   */
  synchronized String join(String invitation, String name, @Nullable String tokenId)
      throws IOException {
    Invited found = valid(invitation);
    String secret = Secrets.random();
    List<Computer> computers = new ArrayList<>(content.computers());
    computers.add(
        new Computer(name, Secrets.hash(secret), clock.instant(), found.person(), tokenId));
    save(new Content(without(content.invitations(), List.of(found)), computers));
    return secret;
  }

  /** Adds a number if the sharing computer or another one has the wanted name. */
  synchronized String freeName(String wanted, String host) {
    List<String> taken = content.computers().stream().map(Computer::name).toList();
    String name = wanted;
    for (int number = 2; name.equals(host) || taken.contains(name); number++) {
      name = ComputerName.numbered(wanted, number);
    }
    return name;
  }

  /** Returns null for one without a person; throws a {@link GatewayRefusal} if there is none. */
  @Nullable String invitedPerson(String invitation) {
    return valid(invitation).person();
  }

  private Invited valid(String invitation) {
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

  Optional<String> computer(String secret) {
    String hash = Secrets.hash(secret);
    return content.computers().stream()
        .filter(computer -> computer.secretHash().equals(hash))
        .map(Computer::name)
        .findFirst();
  }

  List<JoinedComputer> computers() {
    return content.computers().stream()
        .map(computer -> new JoinedComputer(computer.name(), computer.person(), computer.joined()))
        .toList();
  }

  synchronized void remove(List<Invited> invitations, List<Computer> computers) throws IOException {
    save(
        new Content(
            without(content.invitations(), invitations), without(content.computers(), computers)));
  }

  private static <T> List<T> without(List<T> all, List<T> removed) {
    return all.stream().filter(one -> !removed.contains(one)).toList();
  }

  /** Without the file, the cluster is no longer shared, and this process is about to end. */
  private void save(Content next) throws IOException {
    if (!Files.exists(file)) {
      throw new GatewayRefusal("The cluster is no longer shared.");
    }
    if (!next.equals(content)) {
      PrivateFile.writeJson(file, next);
    }
    content = next;
  }
}
