#!/usr/bin/env bash
# Netty 4.2.18.Final. Version 4.2.22.Final no longer does this.
#
# Expected: with ALLOW_HALF_CLOSURE, a channel can send a response of any size after its peer has shut down its output.
# Observed: NIO can. With epoll, a write that does not fit in the socket buffers fails, because the idle channel has
# been removed from the epoll set, and Netty then tries to modify its entry.
#   nio: written
#   epoll: failed
#
# Needs Linux, JDK 17 or later and mvn. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat >pom.xml <<END
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>finding</groupId><artifactId>finding</artifactId><version>1</version>
  <dependencies><dependency>
    <groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><version>4.2.18.Final</version>
    <classifier>linux-$(uname -m | sed s/aarch64/aarch_64/)</classifier>
  </dependency></dependencies>
</project>
END
cat >HalfClose.java <<'END'
import io.netty.buffer.Unpooled;
import io.netty.channel.*;
import io.netty.channel.epoll.*;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.OutputStream;
import java.net.*;

public class HalfClose {
    public static void main(String[] args) throws Exception {
        run("nio", NioIoHandler.newFactory(), new NioSocketChannel());
        run("epoll", EpollIoHandler.newFactory(), new EpollSocketChannel());
        System.exit(0);
    }

    static void run(String name, IoHandlerFactory transport, SocketChannel channel) throws Exception {
        var group = new MultiThreadIoEventLoopGroup(1, transport);
        var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        channel.config().setAllowHalfClosure(true).setAutoRead(false);
        group.register(channel).sync();
        channel.connect(server.getLocalSocketAddress()).sync();
        Socket peer = server.accept();
        peer.setSoTimeout(10_000);
        peer.shutdownOutput();
        channel.read();
        for (int i = 0; i < 500 && !channel.isInputShutdown(); i++) Thread.sleep(10);
        Thread.sleep(200);
        var write = channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[16 << 20]))
                .addListener(ChannelFutureListener.CLOSE);
        group.submit(() -> {}).sync();
        peer.getInputStream().transferTo(OutputStream.nullOutputStream());
        System.out.println(name + ": " + (write.await().isSuccess() ? "written" : "failed"));
        if (write.cause() != null) write.cause().printStackTrace();
    }
}
END
mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies -DoutputDirectory=lib
java -cp 'lib/*' HalfClose.java 2>errors | tee observed || cat errors >&2
grep -m 2 -i exception errors || true
diff observed - <<<$'nio: written\nepoll: failed'
