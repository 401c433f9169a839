package io.trainyard.localcluster.sharing;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.WorkerExit;
import io.trainyard.contract.cluster.WorkerList;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.PersonList;
import io.trainyard.contract.team.PersonRequest;
import io.trainyard.contract.team.PersonToken;
import io.trainyard.system.file.PatientFiles;
import io.trainyard.system.port.PortOwners;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the gateway asks of the master, whose refusals are thrown. Blocking and thread-safe. */
record GatewayMaster(GatewayConfig config) {
  private static final PortOwners OWNERS = PortOwners.ofThisComputer();
  private static final int TIMEOUT_MILLIS = 15_000;

  /** Connects to the master or another service, unless another user has taken its port. */
  static Socket connect(String hostPort) throws IOException {
    InetSocketAddress address = Relay.address(hostPort);
    Socket socket = new Socket();
    try {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      if (address.isUnresolved() || !address.getAddress().isLoopbackAddress()) {
        socket.connect(address, TIMEOUT_MILLIS);
      } else if (!OWNERS.connectToOwn(socket, address, TIMEOUT_MILLIS)) {
        throw new IOException("the port belongs to another user");
      }
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Returns whose token this is. From then on, the master accepts only people on the socket. */
  static Person me(Socket socket, String authorization) throws IOException {
    String headers = Route.GATEWAY_HEADER + ": 1\r\nAuthorization: " + authorization;
    return Json.read(
        HttpHead.exchange(socket, "GET " + Route.ME.path(), headers, ""), Person.class);
  }

  List<Person> people() throws IOException {
    return Json.read(call("GET " + Route.PEOPLE.path(), ""), PersonList.class).people();
  }

  Person set(String person, PersonRequest request) throws IOException {
    return Json.read(
        call("PUT " + Route.PERSON_SET.with(person), Json.text(request)), Person.class);
  }

  /** The computer is null unless it will lend its cores with the token. */
  PersonToken createToken(String person, @Nullable String computer) throws IOException {
    String query = computer == null ? "" : "?computer=" + computer;
    String request = "POST " + Route.PERSON_TOKEN_CREATE.with(person) + query;
    return Json.read(call(request, ""), PersonToken.class);
  }

  /** Succeeds also if the token is already gone. */
  void revoke(String id) throws IOException {
    try {
      var _ = call("DELETE " + Route.TOKEN_REVOKE.with(id), "");
    } catch (TrainyardException e) {
      if (e.code() != ErrorCode.TOKEN_NOT_FOUND) {
        throw new IOException("the master has not revoked a token", e);
      }
    }
  }

  /** Without this, the master would report the computer as cut off, and wait for its return. */
  void forgetWorkersOf(String computer) throws IOException {
    String exit = Json.text(new WorkerExit(WorkerExit.NEWEST_PROCESS, true));
    for (WorkerView worker :
        Json.read(call("GET " + Route.WORKERS.path(), ""), WorkerList.class).workers()) {
      if (worker.computer() != null && worker.computer().name().equals(computer)) {
        var _ = call("POST " + Route.WORKER_EXITED.with(worker.workerId()), exit);
      }
    }
  }

  /** A new certificate alone would not end their access, since a client need not check it. */
  void revokeTokensOfEndedSharing() throws IOException {
    Path mark = Path.of(config.sharingEnded());
    if (Files.exists(mark)) {
      Instant end = Files.getLastModifiedTime(mark).toInstant();
      for (PersonToken token : people().stream().flatMap(one -> one.tokens().stream()).toList()) {
        if (!token.createdAt().isAfter(end)) {
          revoke(token.id());
        }
      }
      PatientFiles.delete(mark);
    }
  }

  private byte[] call(String request, String json) throws IOException {
    try (Socket socket = connect(config.master())) {
      return HttpHead.exchange(
          socket, request, "Authorization: Bearer " + config.accessToken(), json);
    }
  }
}
