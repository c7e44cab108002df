package io.quorate.server.peer;

/**
 * Traffic statistics for one peer since startup, over all incoming and outgoing connections.
 *
 * @param framesSent messages and pings written
 * @param bytesSent their size, including headers
 * @param writes socket writes, each of which may carry many frames
 * @param framesReceived messages and pings received
 * @param bytesReceived their size, including headers
 * @param framesDropped messages dropped because a queue was full or a connection was lost
 * @param connections successful handshakes
 * @param losses established connections that were lost
 * @param queuedBytes bytes currently queued
 */
public record LinkStats(
        long framesSent,
        long bytesSent,
        long writes,
        long framesReceived,
        long bytesReceived,
        long framesDropped,
        long connections,
        long losses,
        long queuedBytes) {}
