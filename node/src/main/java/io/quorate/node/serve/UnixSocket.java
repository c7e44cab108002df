package io.quorate.node.serve;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A connected Unix domain socket as a {@link Socket}, which the JDK's blocking TLS requires. */
final class UnixSocket extends Socket {
    private final SocketChannel channel;

    /** @param lifetimeMillis closes the socket after this time, because a channel has no read timeout */
    UnixSocket(Path path, long lifetimeMillis) throws IOException {
        this.channel = SocketChannel.open(UnixDomainSocketAddress.of(path));
        CompletableFuture.delayedExecutor(lifetimeMillis, TimeUnit.MILLISECONDS).execute(this::close);
    }

    @Override
    public InputStream getInputStream() {
        return Channels.newInputStream(channel);
    }

    @Override
    public OutputStream getOutputStream() {
        return Channels.newOutputStream(channel);
    }

    @Override
    public InetAddress getInetAddress() {
        return InetAddress.getLoopbackAddress();
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    @Override
    public int getSoTimeout() {
        return 0;
    }

    @Override
    public int getSoLinger() {
        return -1;
    }

    @Override
    public void shutdownInput() throws IOException {
        channel.shutdownInput();
    }

    @Override
    public void shutdownOutput() throws IOException {
        channel.shutdownOutput();
    }

    @Override
    public boolean isClosed() {
        return !channel.isOpen();
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException _) {
            // The descriptor is released all the same.
        }
    }
}
