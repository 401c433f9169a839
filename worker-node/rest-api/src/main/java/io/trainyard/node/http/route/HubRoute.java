package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.script.RankOptions;
import io.trainyard.node.http.ConnectionAbort;
import io.trainyard.node.http.ConnectionLimiter;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.service.RankHub;
import io.trainyard.node.service.Scripts;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the request of a rank into a plain connection with its hub. Event loop only. */
record HubRoute(Scripts scripts) {
  private static final Logger LOG = LoggerFactory.getLogger(HubRoute.class);
  private static final String PROTOCOL = "trainyard-ranks";

  /** More than the hub has on its way to a rank that reads its answers. */
  private static final int MAX_UNSENT_BYTES = 16 << 20;

  void connect(RoutingContext routing) {
    RouteRequest request = RouteRequest.of(Route.HUB, routing, new byte[0]);
    RankHub.Hello hello = hello(request);
    String ticket = Objects.requireNonNullElse(routing.request().getHeader("X-Ticket"), "");
    RankHub hub = scripts.hubOf(ticket, hello.rank());
    if (!PROTOCOL.equals(routing.request().getHeader("Upgrade"))) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST, "This route needs the header Upgrade: " + PROTOCOL + ".");
    }
    routing.response().putHeader("Connection", "Upgrade").putHeader("Upgrade", PROTOCOL);
    ConnectionLimiter.exempt(routing);
    routing
        .request()
        .toNetSocket()
        .onSuccess(socket -> relay(socket, hub.connect(hello, outletOf(socket))))
        .onFailure(routing::fail);
  }

  private static RankHub.Hello hello(RouteRequest request) {
    String received = request.queryParameter("received").orElse("0");
    if (!received.matches("\\d{1,18}")) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST, "received", "received must be a whole number of at least 0.");
    }
    return new RankHub.Hello(
        request.intParameter("rank", 0, 0, RankOptions.MAX_RANKS - 1),
        request.queryParameter("process").orElse(""),
        Long.parseLong(received),
        Duration.ofSeconds(request.intParameter("timeout", 0, 0, Integer.MAX_VALUE)));
  }

  private static void relay(NetSocket socket, RankHub.Outlet toHub) {
    socket
        .exceptionHandler(e -> LOG.atDebug().setCause(e).log("The connection of a rank failed"))
        .closeHandler(_ -> toHub.close())
        .handler(bytes -> toHub.write(bytes.getBytes()));
  }

  private static RankHub.Outlet outletOf(NetSocket socket) {
    socket.setWriteQueueMaxSize(MAX_UNSENT_BYTES);
    return new RankHub.Outlet() {
      @Override
      public void write(byte[] bytes) {
        if (socket.writeQueueFull()) {
          ConnectionAbort.abort(socket);
        } else {
          socket.write(Buffer.buffer(bytes));
        }
      }

      @Override
      public void close() {
        socket.close();
      }
    };
  }
}
