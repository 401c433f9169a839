package io.trainyard.store.redis;

import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.trainyard.system.port.PortOwners;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes connections to a Redis of another user of this computer before the password is sent.
 * Thread-safe.
 */
final class PeerCheck implements NettyCustomizer {
  private static final Logger log = LoggerFactory.getLogger(PeerCheck.class);

  private final PortOwners owners;
  private final AtomicBoolean refused = new AtomicBoolean();

  PeerCheck(PortOwners owners) {
    this.owners = owners;
  }

  /** The client logs in when its own handlers, which are behind this one, see the connection. */
  @Override
  public void afterChannelInitialized(Channel channel) {
    channel.pipeline().addFirst(new Handler());
  }

  private final class Handler extends ChannelInboundHandlerAdapter {
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // The client reports a closed connection.
    public void channelActive(ChannelHandlerContext context) {
      if (isOwn(context.channel())) {
        context.fireChannelActive();
      } else {
        context.close();
      }
    }
  }

  private boolean isOwn(Channel channel) {
    InetSocketAddress redis = (InetSocketAddress) channel.remoteAddress();
    try {
      boolean own = owners.isOwnPeer((InetSocketAddress) channel.localAddress(), redis);
      boolean again = refused.getAndSet(!own);
      if (!own && !again) {
        log.atWarn()
            .addKeyValue("address", redis)
            .log("connected with a program of another user, which gets no password");
      }
      return own;
    } catch (IOException e) {
      log.atWarn().setCause(e).log("it is unknown whose Redis this is, so it gets no password");
      return false;
    }
  }
}
