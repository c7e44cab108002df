package io.quorate.acceptance.fuzz;

/**
 * The pipelined requests of one connection.
 *
 * @param number determines the contents, together with the seed of the run
 * @param target the index of the node that receives them
 * @param requests the number of requests
 * @param text one character per byte (Latin-1)
 */
record Burst(long number, RequestKind kind, int target, int requests, String text) {}
