package io.quorate.core.replica.table;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ChunkPoolTest {

    /** The other tests and the simulation rely on this to notice a use after the release. */
    @Test
    void withAssertionsAReleasedChunkIsOverwrittenToItsEnd() {
        ChunkPool pool = new ChunkPool();
        byte[] chunk = pool.chunk(64 << 10);

        pool.release(chunk);

        assertThat(chunk).doesNotContain((byte) 0);
    }
}
