package io.quorate.http.monitor;

import java.util.List;

/**
 * The body of a worker's {@code /relaxed}.
 *
 * @param loops for each of its loops, the numbers of the databases that it treats as relaxed
 */
public record RelaxedDatabases(List<List<Integer>> loops) {}
