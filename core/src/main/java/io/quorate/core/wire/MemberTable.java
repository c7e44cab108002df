package io.quorate.core.wire;

import io.quorate.core.cluster.Member;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Interns the members of one encoding, because a batch names the same few members for many partitions. A member is
 * written in full only once, as {@code worker:text disk:uuid}.
 *
 * <p>Messages intern inline: 0 precedes a member written in full, and k refers to the k-th such member. Controller
 * metadata starts with the whole table, and refers to members by their zero-based index. Not thread-safe.
 */
public final class MemberTable {
    public static final int MAX_MEMBERS = 65_536;

    private static final int IN_FULL = 0;
    private static final int MIN_MEMBER_BYTES = 17;

    private final List<Member> members = new ArrayList<>(1);

    /** Created for the second member, because most messages have one. */
    private Map<Member, Integer> indices = Map.of();

    private @Nullable Member last;
    private int lastIndex;

    void writeInline(ByteWriter out, Member member) {
        int size = members.size();
        int index = intern(member);
        if (index < size) {
            out.varint(index + 1L);
        } else {
            out.varint(IN_FULL);
            writeInFull(out, member);
        }
    }

    Member readInline(ByteReader in) {
        int number = in.nonNegativeInt();
        if (number != IN_FULL) {
            return at(number - 1, in);
        }
        members.add(readInFull(in));
        return members.getLast();
    }

    public void writeIndex(ByteWriter out, Member member) {
        out.varint(intern(member));
    }

    public Member readIndex(ByteReader in) {
        return at(in.nonNegativeInt(), in);
    }

    public void writeTable(ByteWriter out) {
        out.list(members, MAX_MEMBERS, MemberTable::writeInFull);
    }

    public static MemberTable readTable(ByteReader in) {
        MemberTable table = new MemberTable();
        in.list(MAX_MEMBERS, MIN_MEMBER_BYTES, MemberTable::readInFull).forEach(table::intern);
        return table;
    }

    private int intern(Member member) {
        if (!member.equals(last)) {
            if (members.size() == 1) {
                indices = new LinkedHashMap<>(Map.of(members.getFirst(), 0));
            }
            int index = members.isEmpty() ? 0 : indices.computeIfAbsent(member, _ -> members.size());
            if (index == members.size()) {
                members.add(member);
            }
            last = member;
            lastIndex = index;
        }
        return lastIndex;
    }

    private Member at(int index, ByteReader in) {
        if (index >= members.size()) {
            throw in.malformed("member index " + index + " in a table of " + members.size());
        }
        return members.get(index);
    }

    private static void writeInFull(ByteWriter out, Member member) {
        out.text(member.worker(), WireLimits.MAX_NAME_BYTES);
        out.uuid(member.disk());
    }

    private static Member readInFull(ByteReader in) {
        return new Member(in.text(WireLimits.MAX_NAME_BYTES), in.uuid());
    }
}
