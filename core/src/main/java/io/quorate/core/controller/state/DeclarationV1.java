package io.quorate.core.controller.state;

import io.quorate.api.Bytes;
import io.quorate.core.Checksums;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Declarations;
import io.quorate.core.wire.ByteReader;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.MalformedException;
import java.util.Base64;

/** A {@linkplain Declarations declaration} as a node stores and sends it: a version byte, the rules, and a CRC32C of both. */
public final class DeclarationV1 {
    private static final int VERSION = 1;

    private DeclarationV1() {}

    public static Bytes encode(AccessRules declaration) {
        ByteWriter out = new ByteWriter();
        out.u8(VERSION);
        AccessRulesCodec.RULES.write(out, declaration);
        out.fixed32(Checksums.crc32c(out.asBuffer()));
        return out.toBytes();
    }

    /** @throws MalformedException if the bytes are corrupt or of a later version */
    public static AccessRules decode(Bytes bytes) {
        ByteReader in = new ByteReader(bytes);
        in.version("declaration", VERSION);
        AccessRules declaration = AccessRulesCodec.RULES.read(in);
        if (!encode(declaration).equals(bytes) || !Declarations.isDeclaration(declaration)) {
            throw in.malformed("corrupt declaration");
        }
        return declaration;
    }

    /** Returns the body of a request to a controller. */
    public static String json(AccessRules declaration) {
        return "{\"declaration\":\""
                + Base64.getEncoder().encodeToString(encode(declaration).toArray()) + "\"}";
    }
}
