package io.quorate.platform.tls;

import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import java.security.cert.X509Certificate;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * The identity in a certificate, such as {@code OU=worker, CN=w1}. Other name attributes are ignored.
 *
 * @param name a node ID or a user name
 */
public record Subject(Kind kind, String name) {
    /** How much of a node's ID starts the ID of its controller, which continues with a dot and a random suffix. */
    public static final int CONTROLLER_PREFIX_CHARS = 57;

    /** The identities that a connection's certificate can prove, if its CA is not the one that certifies nodes. */
    static final AttributeKey<Set<Kind>> TRUSTED_KINDS = AttributeKey.valueOf(Subject.class, "trustedKinds");

    /** Set with {@link #TRUSTED_KINDS}: whether the common name is a user, whatever the other attributes are. */
    static final AttributeKey<Boolean> NAMES_USER = AttributeKey.valueOf(Subject.class, "namesUser");

    public enum Kind {
        WORKER,
        CONTROLLER,
        USER,
        /** A node of {@code quorate serve}, which is a worker and a controller. */
        NODE;

        private static Optional<Kind> of(String unit) {
            return Stream.of(values()).filter(kind -> kind.unit().equals(unit)).findFirst();
        }

        /** The value of the {@code OU} attribute. */
        public String unit() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns the certificate's identity, or empty if it is missing or ambiguous. */
    public static Optional<Subject> of(X509Certificate certificate) {
        return named(certificate.getSubjectX500Principal().getName());
    }

    static Optional<Subject> named(String distinguished) {
        try {
            LdapName name = new LdapName(distinguished);
            return one(name, "OU")
                    .flatMap(Kind::of)
                    .flatMap(kind -> one(name, "CN").map(id -> new Subject(kind, id)));
        } catch (InvalidNameException malformed) {
            return Optional.empty();
        }
    }

    /** Returns the attribute's value if it occurs exactly once. */
    private static Optional<String> one(LdapName name, String type) {
        return name.getRdns().stream()
                .filter(part -> part.getType().equals(type))
                .map(Rdn::getValue)
                .reduce((_, _) -> "")
                .map(String::valueOf)
                .filter(value -> !value.isEmpty());
    }

    /** Returns the verified identity of the session's peer. */
    public static Optional<Subject> of(SSLSession session) {
        try {
            return of((X509Certificate) session.getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException none) {
            return Optional.empty();
        }
    }

    /** Returns the peer's identity, or empty for plaintext or if it presented no certificate. */
    public static Optional<Subject> at(ChannelPipeline pipeline) {
        Set<Kind> trusted = pipeline.channel().attr(TRUSTED_KINDS).get();
        Optional<SSLSession> session = Optional.ofNullable(pipeline.get(SslHandler.class))
                .map(tls -> tls.engine().getSession());
        if (trusted != null
                && Boolean.TRUE.equals(pipeline.channel().attr(NAMES_USER).get())) {
            return session.flatMap(Subject::userOfCommonName);
        }
        return session.flatMap(Subject::of).filter(subject -> trusted == null || trusted.contains(subject.kind));
    }

    private static Optional<Subject> userOfCommonName(SSLSession session) {
        try {
            return one(new LdapName(session.getPeerPrincipal().getName()), "CN")
                    .map(name -> new Subject(Kind.USER, name));
        } catch (SSLPeerUnverifiedException | InvalidNameException none) {
            return Optional.empty();
        }
    }

    /** Whether the owner of this identity may act as the other one. A node is its worker and its controller. */
    public boolean covers(Subject other) {
        if (kind != Kind.NODE) {
            return equals(other);
        }
        return switch (other.kind) {
            case WORKER, NODE -> name.equals(other.name);
            case CONTROLLER ->
                other.name.matches(Pattern.quote(name.substring(0, Math.min(name.length(), CONTROLLER_PREFIX_CHARS)))
                        + "\\.[^.]+");
            case USER -> false;
        };
    }

    public boolean isController() {
        return kind == Kind.CONTROLLER || kind == Kind.NODE;
    }

    @Override
    public String toString() {
        return kind.unit() + " " + name;
    }
}
