package io.quorate.acceptance.backup;

import io.quorate.acceptance.cluster.PortBlock;
import java.net.URI;
import java.util.List;
import org.gaul.s3proxy.S3Proxy;
import org.gaul.s3proxy.auth.AuthenticationType;
import org.gaul.s3proxy.blobstore.BlobStore;
import org.gaul.s3proxy.nio2blob.TransientNio2BlobStore;
import software.amazon.awssdk.services.s3.model.S3Object;

/** A bucket in memory, behind an S3 server on the loopback address that checks every signature. */
final class Bucket {
    static final String NAME = "backups";
    static final String SECRET = "made-up-secret";
    private static final String ID = "made-up-id";

    private final URI endpoint = URI.create("http://127.0.0.1:" + PortBlock.free());
    private final BlobStore store = new TransientNio2BlobStore();

    /** Can be stopped and restarted without losing its files. */
    final S3Proxy server = S3Proxy.builder()
            .blobStore(store)
            .endpoint(endpoint)
            .awsAuthentication(AuthenticationType.AWS_V4, ID, SECRET)
            .build();

    Bucket() {
        store.createContainer(NAME);
    }

    /** The text of a BACKUP_S3_FILE. */
    String profile(String secret) {
        return "[default]%naws_access_key_id = %s%naws_secret_access_key = %s%nendpoint_url = %s%n"
                .formatted(ID, secret, endpoint);
    }

    List<String> filesLargerThan(long bytes) {
        return store.list(NAME).contents().stream()
                .filter(file -> file.size() > bytes)
                .map(S3Object::key)
                .toList();
    }
}
