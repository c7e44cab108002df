package io.quorate.benchmarks.search;

import static io.quorate.benchmarks.search.SearchPlan.MATCHES;
import static redis.clients.jedis.util.SafeEncoder.encode;

import io.quorate.benchmarks.load.LargeData;
import java.io.Closeable;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.search.SearchProtocol;
import redis.clients.jedis.util.SafeEncoder;

/** A connection that searches an HNSW index by cosine distance, with a fixed size of the candidate list. */
sealed interface VectorClient extends Closeable {
    int M = 16;
    int EF_CONSTRUCTION = 100;

    /** Returns the IDs of the nearest vectors, without their content. */
    List<Integer> nearest(float[] query);

    @Override
    void close();

    record Quorate(Jedis redis, int ef) implements VectorClient {
        private static final String PREFIX = "vec:";

        /** Creates the index, and then writes the vectors. */
        void load(List<float[]> vectors) {
            String definition = ("vectors ON HASH PREFIX 1 %s SCHEMA v VECTOR HNSW 10 TYPE FLOAT32 DIM %d"
                            + " DISTANCE_METRIC COSINE M %d EF_CONSTRUCTION %d")
                    .formatted(PREFIX, vectors.getFirst().length, M, EF_CONSTRUCTION);
            redis.sendCommand(SearchProtocol.SearchCommand.CREATE, definition.split(" ", -1));
            LargeData.pipelined(
                    redis,
                    vectors.size(),
                    (pipeline, id) -> pipeline.hset(encode(PREFIX + id), encode("v"), bytes(vectors.get(id))));
        }

        @Override
        public List<Integer> nearest(float[] query) {
            String knn = "*=>[KNN " + MATCHES + " @v $q EF_RUNTIME " + ef + " AS d]";
            byte[][] arguments = SafeEncoder.encodeMany(
                    "vectors", knn, "NOCONTENT", "SORTBY", "d", "DIALECT", "2", "PARAMS", "2", "q", "");
            arguments[arguments.length - 1] = bytes(query);
            List<?> reply = (List<?>) redis.sendCommand(SearchProtocol.SearchCommand.SEARCH, arguments);
            return reply.stream()
                    .skip(1)
                    .map(key -> Integer.valueOf(encode((byte[]) key).substring(PREFIX.length())))
                    .toList();
        }

        private static byte[] bytes(float[] vector) {
            ByteBuffer bytes = ByteBuffer.allocate(Float.BYTES * vector.length).order(ByteOrder.LITTLE_ENDIAN);
            bytes.asFloatBuffer().put(vector);
            return bytes.array();
        }

        @Override
        public void close() {
            redis.close();
        }
    }

    /** Vectors are sent as binary arrays, and the driver keeps the query prepared on the server. */
    record Pgvector(Connection connection) implements VectorClient {
        private static final int ROWS_PER_BATCH = 1_000;

        /** The subquery converts the parameter once instead of once for each row. */
        private static final String QUERY =
                "SELECT id FROM vectors ORDER BY v <=> (SELECT ?::real[]::vector) LIMIT " + MATCHES;

        Pgvector withEf(int ef) {
            execute("SET hnsw.ef_search = " + ef);
            return this;
        }

        void load(List<float[]> vectors) {
            execute("CREATE EXTENSION vector");
            execute("CREATE TABLE vectors (id integer, v vector(%d) STORAGE PLAIN)"
                    .formatted(vectors.getFirst().length));
            try (PreparedStatement insert = connection.prepareStatement("INSERT INTO vectors VALUES (?, ?::real[])")) {
                for (int id = 0; id < vectors.size(); id++) {
                    insert.setInt(1, id);
                    insert.setObject(2, vectors.get(id));
                    insert.addBatch();
                    if ((id + 1) % ROWS_PER_BATCH == 0) {
                        insert.executeBatch();
                    }
                }
                insert.executeBatch();
            } catch (SQLException e) {
                throw failure(e);
            }
        }

        void createIndex() {
            execute("CREATE INDEX ON vectors USING hnsw (v vector_cosine_ops) WITH (m = %d, ef_construction = %d)"
                    .formatted(M, EF_CONSTRUCTION));
        }

        void execute(String sql) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(sql);
            } catch (SQLException e) {
                throw failure(e);
            }
        }

        @Override
        public List<Integer> nearest(float[] query) {
            try (PreparedStatement select = connection.prepareStatement(QUERY)) {
                select.setObject(1, query);
                List<Integer> ids = new ArrayList<>();
                try (ResultSet rows = select.executeQuery()) {
                    while (rows.next()) {
                        ids.add(rows.getInt(1));
                    }
                }
                return ids;
            } catch (SQLException e) {
                throw failure(e);
            }
        }

        @Override
        public void close() {
            try {
                connection.close();
            } catch (SQLException e) {
                throw failure(e);
            }
        }

        private static IllegalStateException failure(SQLException cause) {
            return new IllegalStateException("PostgreSQL: " + cause.getMessage(), cause);
        }
    }
}
