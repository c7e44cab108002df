package io.quorate.acceptance.fuzz;

/**
 * The bytes received on a connection.
 *
 * @param closed whether the server closed it
 */
@SuppressWarnings("ArrayRecordComponent")
record Received(byte[] bytes, boolean closed) {}
