package io.quorate.benchmarks.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Encodes the gRPC request headers of one connection with HPACK (RFC 7541): as literals the first time, then as indexes
 * into the dynamic table, as gRPC libraries do. Not thread-safe.
 */
final class HeaderFields {
    private static final byte METHOD_POST = (byte) 0x83;
    private static final byte SCHEME_HTTP = (byte) 0x86;
    private static final int LITERAL_WITH_INDEXING = 0x40;
    private static final int INDEXED = 0x80;
    private static final int FIRST_DYNAMIC_INDEX = 62;

    /** Indexes into the static table. */
    private static final int AUTHORITY = 1;

    private static final int PATH = 4;
    private static final int CONTENT_TYPE = 31;
    private static final int NO_NAME = 0;

    final Field put = new Field(PATH, "", "/etcdserverpb.KV/Put");
    final Field transaction = new Field(PATH, "", "/etcdserverpb.KV/Txn");
    final Field range = new Field(PATH, "", "/etcdserverpb.KV/Range");
    private final Field authority = new Field(AUTHORITY, "", "quorate");
    private final Field contentType = new Field(CONTENT_TYPE, "", "application/grpc");
    private final Field trailers = new Field(NO_NAME, "te", "trailers");
    private int added;

    void write(ByteBuffer out, Field path) {
        out.put(METHOD_POST).put(SCHEME_HTTP);
        path.write(out);
        authority.write(out);
        contentType.write(out);
        trailers.write(out);
    }

    /** A field that is added to the dynamic table on first use. */
    final class Field {
        private final int nameIndex;
        private final byte[] name;
        private final byte[] value;
        private int addedAs;

        Field(int nameIndex, String name, String value) {
            this.nameIndex = nameIndex;
            this.name = name.getBytes(StandardCharsets.US_ASCII);
            this.value = value.getBytes(StandardCharsets.US_ASCII);
        }

        void write(ByteBuffer out) {
            if (addedAs > 0) {
                out.put((byte) (INDEXED | (FIRST_DYNAMIC_INDEX + added - addedAs)));
                return;
            }
            out.put((byte) (LITERAL_WITH_INDEXING | nameIndex));
            if (nameIndex == NO_NAME) {
                out.put((byte) name.length).put(name);
            }
            out.put((byte) value.length).put(value);
            addedAs = ++added;
        }
    }
}
