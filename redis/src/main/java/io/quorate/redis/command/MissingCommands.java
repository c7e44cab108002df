package io.quorate.redis.command;

import java.util.regex.Pattern;

/** The commands of Redis, Valkey and their modules that Quorate lacks. Any other unknown name is probably misspelled. */
public final class MissingCommands {
    private static final Pattern NAMES = Pattern.compile(
            "\\w+\\.[.\\w]+|bit(convert|rangeintarray|roarop)|s?p?(expire(at|time)?|ttl)"
                    + "|ar(count|del|delrange|get|getrange|grep|info|insert|lastitems|len|mget|mset|next|op|ring|scan|seek|set)"
                    + "|v(add|card|dim|emb|getattr|info|ismember|links|randmember|range|rem|setattr|sim)|ph(path\\w+|prefixes|[gs]et)"
                    + "|backup|bless|b?lmovem|b?zmove|zmovemember|debug|delex|digest|failover|himport|hotkeys|increx|migrate|pfdebug"
                    + "|pfselftest|replicaof|restore-asking|saddex|sdiffcard|sflush|slaveof|spersist|sunioncard|swapdb"
                    + "|trimslots|xackdel|xcfgset|xdelex|xidmprecord|xnack",
            Pattern.CASE_INSENSITIVE);

    private MissingCommands() {}

    /** Also true for some names that Quorate has. */
    public static boolean contains(String name) {
        return NAMES.matcher(name).matches();
    }
}
