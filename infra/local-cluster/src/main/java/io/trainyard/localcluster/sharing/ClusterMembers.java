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
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The invitations to a cluster and the computers that have joined it, in a file that exists while
 * the cluster is shared. Only the gateway changes it. Thread-safe.
 */
public final class ClusterMembers {
  /** A computer that has reached no service for so long after joining can lose its place. */
  static final Duration PLACE_HELD = Duration.ofMinutes(10);

  // Joining programs recognise a refusal by the start of its sentence.
  public static final String WRONG_TOKEN = "The token is wrong";
  public static final String FULL = "The invitation is full";
  public static final String EXPIRED = "The invitation has expired";
  public static final String REVOKED = "The invitation was revoked";

  private final Path file;
  private final Clock clock;
  private volatile Content content;

  /** Secrets are stored as hashes. */
  record Content(List<Invited> invitations, List<Computer> computers) {}

  /**
   * Without a person, a single computer gets the rights of the host, and each of a room those of a
   * member. When it is revoked or used up, {@code until} moves to that moment.
   */
  record Invited(String secretHash, Instant until, @Nullable String person, Places places) {
    Invited {
      places = Objects.requireNonNullElse(places, new Places(1, 1, false));
    }

    String id() {
      return idOf(secretHash);
    }

    Invited after(int used, boolean revoked, Instant now) {
      Places next = new Places(places.total(), places.unused() - used, places.revoked() || revoked);
      return new Invited(secretHash, revoked || next.unused() == 0 ? now : until, person, next);
    }
  }

  record Places(int total, int unused, boolean revoked) {}

  /** It has the id of its invitation until it has reached a service, which uses the place up. */
  record Computer(
      String name,
      String secretHash,
      Instant joined,
      @Nullable String person,
      @Nullable String tokenId,
      @Nullable String holdsPlaceOf) {}

  /** The hash itself is long, and can begin with a dash. */
  static String idOf(String secretHash) {
    return HexFormat.of().toHexDigits(secretHash.hashCode());
  }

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

  /** Returns the secret of a new invitation. */
  synchronized String invite(@Nullable String person, InvitationLimits limits) throws IOException {
    String secret = Secrets.random();
    List<Invited> invitations = new ArrayList<>(content.invitations());
    // Ended ones stay for a while, so that a refusal can say why.
    invitations.removeIf(old -> old.until().plus(Duration.ofDays(30)).isBefore(clock.instant()));
    Instant until = clock.instant().plusSeconds(60L * limits.minutes());
    Places places = new Places(limits.computers(), limits.computers(), false);
    invitations.add(new Invited(Secrets.hash(secret), until, person, places));
    save(new Content(invitations, content.computers()));
    return secret;
  }

  /**
   * Takes a place of an invitation.
   *
   * @param name a {@link #freeName}
   * @return the secret of the computer
   * @throws GatewayRefusal if there is no such invitation, or it has no free place
   */
  synchronized String join(
      String invitation, String name, @Nullable String person, @Nullable String tokenId)
      throws IOException {
    Invited found = valid(invitation);
    if (holders(found).count() >= found.places().unused()) {
      throw full(found);
    }
    String secret = Secrets.random();
    List<Computer> computers = new ArrayList<>(content.computers());
    String hash = Secrets.hash(secret);
    computers.add(new Computer(name, hash, clock.instant(), person, tokenId, found.id()));
    save(new Content(content.invitations(), computers));
    return secret;
  }

  /** Uses up the place that this computer holds, if it holds one. */
  synchronized void arrived(String name) throws IOException {
    for (Computer old : content.computers()) {
      if (old.holdsPlaceOf() != null && old.name().equals(name)) {
        var now =
            new Computer(name, old.secretHash(), old.joined(), old.person(), old.tokenId(), null);
        var computers = content.computers().stream().map(one -> one.equals(old) ? now : one);
        save(new Content(changed(old.holdsPlaceOf(), 1, false), computers.toList()));
      }
    }
  }

  /** Returns the computer whose failed join must make room, if no other place is free. */
  synchronized List<Computer> inTheWay(String invitation) {
    Invited found = valid(invitation);
    boolean full = holders(found).count() >= found.places().unused();
    return holders(found).filter(holder -> full && isOverdue(holder)).limit(1).toList();
  }

  /**
   * Returns the computers that have never connected, and whose invitation is over. They would keep
   * their rights unseen. With an invitation for one computer, a late start has always worked.
   */
  synchronized List<Computer> neverArrived() {
    return content.invitations().stream()
        .filter(one -> !one.until().isAfter(clock.instant()))
        .filter(one -> one.places().revoked() || one.places().total() > 1)
        .flatMap(this::holders)
        .filter(this::isOverdue)
        .toList();
  }

  /** The computers that have joined with it stay. */
  synchronized void revoke(String id) throws IOException {
    if (invitations().stream().noneMatch(open -> open.id().equals(id))) {
      throw new GatewayRefusal("No invitation " + id + " is open; `trainyard people` lists them.");
    }
    save(new Content(changed(id, 0, true), content.computers()));
  }

  private List<Invited> changed(String id, int used, boolean revoked) {
    return content.invitations().stream()
        .map(one -> one.id().equals(id) ? one.after(used, revoked, clock.instant()) : one)
        .toList();
  }

  synchronized List<OpenInvitation> invitations() {
    return content.invitations().stream()
        .filter(one -> one.until().isAfter(clock.instant()))
        .map(i -> new OpenInvitation(i.id(), i.person(), i.places().total(), left(i), i.until()))
        .toList();
  }

  private long left(Invited invitation) {
    return invitation.places().unused() - holders(invitation).filter(c -> !isOverdue(c)).count();
  }

  private Stream<Computer> holders(Invited invitation) {
    return content.computers().stream().filter(one -> invitation.id().equals(one.holdsPlaceOf()));
  }

  private boolean isOverdue(Computer holder) {
    return !holder.joined().plus(PLACE_HELD).isAfter(clock.instant());
  }

  /** Adds a number if the sharing computer or another one has the wanted name. */
  synchronized String freeName(String wanted, String host) {
    List<String> taken = content.computers().stream().map(Computer::name).toList();
    return ComputerName.free(
        wanted, ComputerName.LONGEST, name -> name.equals(host) || taken.contains(name));
  }

  /** Returns whether the invitation is for several computers, and names no person. */
  boolean isForRoom(String invitation) {
    Invited found = valid(invitation);
    return found.person() == null && found.places().total() > 1;
  }

  /** Returns null for one without a person; throws a {@link GatewayRefusal} if there is none. */
  @Nullable String invitedPerson(String invitation) {
    return valid(invitation).person();
  }

  private synchronized Invited valid(String invitation) {
    String hash = Secrets.hash(invitation);
    Invited found =
        content.invitations().stream()
            .filter(issued -> issued.secretHash().equals(hash))
            .findFirst()
            .orElseThrow(() -> refusal(WRONG_TOKEN + ", used or too old"));
    if (found.places().revoked()) {
      throw refusal(REVOKED);
    } else if (found.places().unused() > 0 && !found.until().isAfter(clock.instant())) {
      throw refusal(EXPIRED);
    } else if (left(found) <= 0) {
      throw full(found);
    }
    return found;
  }

  private static GatewayRefusal full(Invited invitation) {
    int all = invitation.places().total();
    String taken = FULL + ": all its " + all + " places are taken";
    return refusal(all == 1 ? WRONG_TOKEN + ", used or too old" : taken);
  }

  private static GatewayRefusal refusal(String reason) {
    return new GatewayRefusal(
        reason + "; type `trainyard up --share` on the other computer to get a new one.");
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
            without(content.invitations(), invitations, Invited::secretHash),
            without(content.computers(), computers, Computer::secretHash)));
  }

  /** Compares by id, because an arrival may have replaced a record since it was read. */
  private static <T> List<T> without(List<T> all, List<T> removed, Function<T, String> id) {
    List<String> ids = removed.stream().map(id).toList();
    return all.stream().filter(one -> !ids.contains(id.apply(one))).toList();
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
