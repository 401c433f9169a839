package io.trainyard.localcluster.sharing;

import static io.trainyard.localcluster.sharing.InvitationLimits.DEFAULT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.team.PersonRequest;
import io.trainyard.contract.team.PersonToken;
import io.trainyard.localcluster.certificate.ClusterCertificate;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.join.Guest;
import io.trainyard.localcluster.join.RemoteCluster;
import io.trainyard.localcluster.sharing.GatewayClient.Invitee;
import io.trainyard.system.tls.PinnedCertificate;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GatewayPeopleTest extends RunningGateway {
  private static final PersonRequest AS_IT_IS = new PersonRequest(null, null);

  private final List<Socket> sockets = new CopyOnWriteArrayList<>();

  @AfterEach
  void closeSockets() {
    sockets.forEach(Relay::abort);
  }

  @Test
  void relaysTheRequestOfAPersonWithItsBody() throws IOException {
    String token = invite("alice", false);

    Socket socket = send(post(token, "Connection: close\r\n") + "abc");

    assertThat(rest(socket)).startsWith("HTTP/1.1 200").contains("abc");
  }

  @Test
  void noRequestWithoutAPersonsTokenReachesARoute() throws IOException {
    PersonToken revoked = master.createToken("alice");
    master.tokens.remove(revoked);

    for (String request :
        List.of(
            "GET /health HTTP/1.1\r\n\r\n",
            post("token", ""),
            post(String.valueOf(revoked.secret()), "") + "abc",
            post(invite("bob", false) + "\rX-Injected: 1", ""))) {
      assertThat(rest(send(request)))
          .as(request)
          .startsWith("HTTP/1.1 401")
          .contains("UNAUTHORIZED");
    }
    assertThat(master.echoed).hasValue(0);
  }

  @Test
  void theHostsTokenDoesNotCountLaterOnAPersonsConnection() throws IOException {
    Socket socket = send("");
    assertThat(
            HttpHead.exchange(
                socket,
                "GET " + Route.ME.path(),
                "Authorization: Bearer " + invite("alice", false),
                ""))
        .isNotEmpty();

    assertThatThrownBy(() ->
            HttpHead.exchange(
                socket, "GET " + Route.PEOPLE.path(), "Authorization: Bearer token", ""))
        .isInstanceOfSatisfying(
            TrainyardException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAUTHORIZED));
  }

  @Test
  void saysThatTheMasterIsDown() throws IOException {
    String token = invite("alice", false);
    master.close();

    assertThat(rest(send(post(token, ""))))
        .startsWith("HTTP/1.1 503")
        .contains("MASTER_UNAVAILABLE");
  }

  @Test
  void closesAnOversizedHead() throws IOException {
    String lines = ("X-Long: " + "x".repeat(1000) + "\r\n").repeat(33);

    assertThat(isOver(send(post(invite("alice", false), lines)))).isTrue();
    assertThat(master.echoed).hasValue(0);
  }

  @Test
  void slowStrangersAreCappedAndGiveWayAfterTheirTime() throws Exception {
    String token = invite("alice", false);
    for (int i = 0; i < Gateway.MAX_STRANGERS; i++) {
      var _ = send("GET / HTTP/1.1\r\nX-Slow: ");
    }
    Future<Socket> waiting = threads.submit(() -> stream(token));
    await().until(() -> sockets.size() > Gateway.MAX_STRANGERS);
    List<Runnable> limits =
        timer.getQueue().stream().filter(limit -> !((Future<?>) limit).isDone()).toList();
    assertThat(limits).hasSize(Gateway.MAX_STRANGERS);

    limits.forEach(Runnable::run);

    assertThat(isOver(sockets.get(0))).isTrue();
    assertThat(finish(waiting.get())).contains("abc");
  }

  @Test
  void twoHundredStreamsOpenAtOnce() throws Exception {
    List<Callable<Socket>> clients = new ArrayList<>();
    for (int person = 0; person < 40; person++) {
      String token = String.valueOf(master.createToken("person" + person).secret());
      clients.addAll(Collections.nCopies(5, () -> stream(token)));
    }

    for (Future<Socket> stream : threads.invokeAll(clients)) {
      assertThat(finish(stream.get())).contains("abc");
    }
  }

  @Test
  void onePersonCannotTakeAllConnections() throws IOException {
    String token = invite("alice", false);
    for (int i = 0; i < Gateway.MAX_CONNECTIONS_OF_A_PERSON; i++) {
      var _ = stream(token);
    }

    assertThat(rest(send(post(token, "")))).startsWith("HTTP/1.1 429");
    assertThat(client().me(invite("bob", false)).name()).isEqualTo("bob");
    // The client keeps its side open.
    assertThat(finish(sockets.get(0))).contains("abc");
    await().ignoreExceptions().until(() -> client().me(token).name().equals("alice"));
  }

  @Test
  void whatALendingComputerKnowsAllowsNoActionOfTheHost() throws IOException {
    Membership guest = admissions.join(client().invite(proof, null, DEFAULT), "laptop");

    assertThat(guest.accessToken()).isEqualTo("token");
    for (String secret :
        List.of(guest.secret(), guest.servicePassword(), guest.accessToken(), fingerprint)) {
      assertThatThrownBy(() -> client().invite(secret, null, DEFAULT))
          .hasMessageContaining("Only the sharing");
      assertThatThrownBy(() -> client().computers(secret)).hasMessageContaining("Only the sharing");
      assertThatThrownBy(() -> client().remove(secret, "laptop"))
          .hasMessageContaining("Only the sharing");
    }
  }

  @Test
  void removingAComputerRevokesItsTokenAndDisturbsNoOther() throws IOException {
    Membership laptop = admissions.join(invite("alice", true), "laptop");
    Membership desk = admissions.join(invite("alice", true), "desk");
    Membership old = admissions.join(client().invite(proof, null, DEFAULT), "old");
    List<Socket> removed = List.of(connect(laptop), connect(old));
    Socket other = connect(desk);

    client().remove(proof, "laptop");
    client().remove(proof, "old");

    assertThat(removed).allMatch(RunningGateway::isOver);
    assertThatThrownBy(() -> connect(old)).hasMessageContaining("not a member");
    assertThatThrownBy(() -> client().me(laptop.accessToken()))
        .isInstanceOf(TrainyardException.class);
    assertThat(echoes(other)).isTrue();
    assertThat(client().me(desk.accessToken()).name()).isEqualTo("alice");
    assertThat(client().computers(proof))
        .extracting(one -> one.name() + " of " + one.person())
        .containsExactly("desk of alice");
  }

  @Test
  void aRevokedTokenDoesNotReopenTheInvitationOfAComputerThatNeverConnected() throws IOException {
    String invitation = invite("alice", true);
    var _ = admissions.join(invitation, "laptop");
    admissions.master().revoke(requireNonNull(cluster.content().computers().get(0).tokenId()));

    admissions.followMaster();

    assertThat(cluster.computers()).isEmpty();
    assertThatThrownBy(() -> admissions.join(invitation, "laptop"))
        .hasMessageStartingWith(ClusterMembers.WRONG_TOKEN);
  }

  @Test
  void aRemovedPersonLosesComputersAndInvitationsOnceTheMasterSaysSo() throws IOException {
    Socket ofAlice = connect(admissions.join(invite("alice", true), "laptop"));
    Socket ofBob = connect(admissions.join(invite("bob", true), "desk"));
    Socket ofNobody = connect(admissions.join(client().invite(proof, null, DEFAULT), "old"));
    String open = invite("alice", true);
    master.people.remove("alice");

    master.ready = false;
    admissions.followMaster();
    assertThat(echoes(ofAlice)).isTrue();
    master.ready = true;
    admissions.followMaster();

    assertThat(isOver(ofAlice)).isTrue();
    assertThat(echoes(ofBob) && echoes(ofNobody)).isTrue();
    assertThatThrownBy(() -> admissions.join(open, "again"))
        .hasMessageStartingWith(ClusterMembers.WRONG_TOKEN);
  }

  @Test
  void tokensDoNotOutliveTheirSharing() throws IOException {
    PersonToken before = master.createToken("alice");
    master.now = Instant.ofEpochSecond(20);
    PersonToken after = master.createToken("alice");
    admissions.master().revokeTokensOfEndedSharing();
    assertThat(master.tokens).containsOnlyKeys(before, after);
    Path mark = Files.createFile(folder.resolve("sharing-ended"));
    Files.setLastModifiedTime(mark, FileTime.from(Instant.ofEpochSecond(10)));

    admissions.master().revokeTokensOfEndedSharing();

    assertThat(master.tokens).containsOnlyKeys(after);
    assertThat(mark).doesNotExist();
  }

  @Test
  void joiningWithoutLendingOnlyWritesAFile() throws Exception {
    TrainyardHome home = TrainyardHome.open(folder.resolve("home"));
    GatewayAddress address = new GatewayAddress(List.of("127.0.0.1"), server.getLocalPort());
    Invitation invitation =
        new Invitation(address, new JoinToken(invite("alice", false), fingerprint), null);
    Guest guest = new Guest(home);

    assertThat(guest.join(Invitation.parse(invitation.text()), "laptop")).isEqualTo("alice");

    assertThat(RemoteCluster.of(home).orElseThrow().find())
        .hasToString("https://" + address.text());
    assertThat(home.active()).isEqualTo(home);
    guest.leaveRemote();
    master.tokens.clear();
    assertThatThrownBy(() -> guest.join(invitation, "laptop"))
        .isInstanceOfSatisfying(
            JoinException.class,
            e -> assertThat(e.obstacle()).isEqualTo(JoinException.Obstacle.UNKNOWN));
    assertThat(RemoteCluster.of(home)).isEmpty();
  }

  @Test
  void theCertificateMovesWithASharedFolder() throws IOException {
    LocalClusterFolder from = new LocalClusterFolder(clusterFolder);
    LocalClusterFolder to = new LocalClusterFolder(Files.createDirectory(folder.resolve("moved")));
    Files.createFile(from.sharedClusterFile());

    ClusterCertificate.copySharing(from, to);

    assertThat(ClusterCertificate.of(to).fingerprint(to.login().password())).isEqualTo(fingerprint);
    assertThat(to.sharedClusterFile()).exists();
  }

  private String invite(String person, boolean lends) throws IOException {
    return client().invite(proof, new Invitee(person, AS_IT_IS, lends), DEFAULT);
  }

  private Socket connect(Membership computer) throws IOException {
    Socket socket = client().connect(computer.secret(), "redis", "link");
    sockets.add(socket);
    assertThat(echoes(socket)).isTrue();
    return socket;
  }

  /** The head of a request whose body has three bytes. */
  private static String post(String token, String headers) {
    return "POST /echo HTTP/1.1\r\nHost: lab\r\nContent-Length: 3\r\nauthorization: Bearer %s\r\n%s\r\n"
        .formatted(token, headers);
  }

  private Socket send(String text) throws IOException {
    var socket =
        (SSLSocket)
            PinnedCertificate.socketsFor(fingerprint)
                .createSocket("127.0.0.1", server.getLocalPort());
    sockets.add(socket);
    socket.setSoTimeout(90_000);
    socket.setTcpNoDelay(true);
    socket.startHandshake();
    socket.getOutputStream().write(text.getBytes(UTF_8));
    return socket;
  }

  /** Returns a connection whose answer has begun, and stays open until {@link #finish}. */
  private Socket stream(String token) throws IOException {
    Socket socket = send(post(token, "Connection: close\r\n"));
    assertThat(HttpHead.read(MessageLine.line(socket), socket).text()).startsWith("HTTP/1.1 200");
    return socket;
  }

  private static String finish(Socket stream) throws IOException {
    stream.getOutputStream().write("abc".getBytes(UTF_8));
    return rest(stream);
  }

  private static String rest(Socket socket) throws IOException {
    return new String(socket.getInputStream().readAllBytes(), UTF_8);
  }
}
