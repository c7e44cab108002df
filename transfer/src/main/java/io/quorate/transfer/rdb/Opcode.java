package io.quorate.transfer.rdb;

/** The bytes that precede the records of a file other than keys, as in {@code rdb.h} of Redis. */
final class Opcode {
    /** In Valkey, this marks slots that the server was importing. */
    static final int KEY_META = 0xF3;

    static final int SLOT_INFO = 0xF4;
    static final int FUNCTION = 0xF5;
    static final int MODULE_AUX = 0xF7;
    static final int IDLE = 0xF8;
    static final int FREQ = 0xF9;
    static final int AUX = 0xFA;
    static final int RESIZE_DB = 0xFB;
    static final int EXPIRE_MILLIS = 0xFC;
    static final int EXPIRE_SECONDS = 0xFD;
    static final int SELECT_DB = 0xFE;
    static final int EOF = 0xFF;

    private Opcode() {}
}
