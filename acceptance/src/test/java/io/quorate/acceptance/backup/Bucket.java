package io.quorate.acceptance.backup;

import io.quorate.acceptance.cluster.PortBlock;
import java.net.URI;
import java.util.List;
import org.gaul.s3proxy.AuthenticationType;
import org.gaul.s3proxy.S3Proxy;
import org.jclouds.ContextBuilder;
import org.jclouds.blobstore.BlobStore;
import org.jclouds.blobstore.BlobStoreContext;
import org.jclouds.blobstore.TransientApiMetadata;
import org.jclouds.blobstore.domain.StorageMetadata;
import org.jclouds.blobstore.options.ListContainerOptions;

/** A bucket in memory, behind an S3 server on the loopback address that checks every signature. */
final class Bucket {
    static final String NAME = "backups";
    static final String SECRET = "made-up-secret";
    private static final String ID = "made-up-id";

    private final URI endpoint = URI.create("http://127.0.0.1:" + PortBlock.free());
    private final BlobStore store = ContextBuilder.newBuilder(new TransientApiMetadata())
            .build(BlobStoreContext.class)
            .getBlobStore();

    /** Can be stopped and restarted without losing its files. */
    final S3Proxy server = S3Proxy.builder()
            .blobStore(store)
            .endpoint(endpoint)
            .awsAuthentication(AuthenticationType.AWS_V4, ID, SECRET)
            .build();

    Bucket() {
        store.createContainerInLocation(null, NAME);
    }

    /** The text of a BACKUP_S3_FILE. */
    String profile(String secret) {
        return "[default]%naws_access_key_id = %s%naws_secret_access_key = %s%nendpoint_url = %s%n"
                .formatted(ID, secret, endpoint);
    }

    List<String> filesLargerThan(long bytes) {
        return store.list(NAME, ListContainerOptions.Builder.recursive()).stream()
                .filter(file -> file.getSize() > bytes)
                .map(StorageMetadata::getName)
                .toList();
    }
}
