package io.quorate.node.training;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.IntStream;

/** Runs samples on one size of the data, in one database of a server. */
public final class SampleClient implements AutoCloseable {
    public static final int SMALL_SIZE = 10;

    private final Connection connection;
    private final Data data;
    private final List<String> login;

    /** Connects and loads the data. */
    public SampleClient(InetSocketAddress address, int database, int size) throws IOException {
        this(address, List.of("PING"), database, size);
    }

    SampleClient(InetSocketAddress address, List<String> login, int database, int size) throws IOException {
        this.login = login;
        connection = new Connection(address);
        data = new Data(database, size);
        reset();
        data.load(connection);
    }

    /**
     * Prepares a batch of calls, and returns the time that the batch then takes.
     *
     * @throws Connection.ErrorReply if a call or a preparation fails
     */
    public long nanos(Sample sample, Shape shape, int calls, long seed) throws IOException {
        try {
            for (String preparation : sample.preparations()) {
                connection.run(expand(preparation, calls, seed));
            }
            return shape.nanos(connection, expand(sample.call(), calls, seed));
        } finally {
            reset();
        }
    }

    private List<List<String>> expand(String template, int calls, long seed) {
        return IntStream.range(0, calls)
                .mapToObj(call -> data.expand(template, call, seed))
                .toList();
    }

    /** Ends subscriptions and watches. */
    private void reset() throws IOException {
        connection.run(List.of(List.of("RESET"), login, List.of("SELECT", Integer.toString(data.database()))));
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
