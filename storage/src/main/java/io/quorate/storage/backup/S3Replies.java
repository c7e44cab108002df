package io.quorate.storage.backup;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import software.amazon.awssdk.core.SdkRequest;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;

/**
 * Rejects a response that has a status of success, but is not the result of its request. A store may report an error
 * after it has sent the status, and a proxy may answer with a page of its own. The SDK would take either for a stored
 * object, for a corrupt one, or for an empty listing. The request is retried like one that has failed.
 *
 * <p>It also wraps an error body that is not S3 XML, such as a proxy's error page, so that the SDK retains its text.
 */
final class S3Replies implements ExecutionInterceptor {
    private static final int EXAMINED_BYTES = 4 << 10;
    private static final int MAX_ERROR_BYTES = 64 << 10;
    private static final Pattern LISTING = Pattern.compile("<(\\w+:)?List(Bucket|Objects)");
    private static final Pattern PAGE = Pattern.compile("(?i)<(error|html|!doctype)[\\s>]");

    @Override
    public Optional<InputStream> modifyHttpResponseContent(
            Context.ModifyHttpResponse context, ExecutionAttributes unused) {
        if (!context.httpResponse().isSuccessful()) {
            return context.responseBody().map(S3Replies::asXml);
        }
        InputStream body = new BufferedInputStream(context.responseBody().orElseGet(InputStream::nullInputStream));
        try {
            body.mark(EXAMINED_BYTES);
            byte[] start = body.readNBytes(EXAMINED_BYTES);
            body.reset();
            if (!isResult(context.request(), context.httpResponse(), start)) {
                body.close();
                throw RetryableException.create(new String(start, StandardCharsets.UTF_8).replaceAll("<[^<>]*>", " "));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return context.responseBody().map(_ -> body);
    }

    private static InputStream asXml(InputStream body) {
        try (body) {
            String text = new String(body.readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8);
            String xml = text.contains("<Error")
                    ? text
                    : "<Error><Message>" + text.replaceAll("<[^<>]*>|[<>&\\p{Cc}]", " ") + "</Message></Error>";
            return new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isResult(SdkRequest request, SdkHttpResponse response, byte[] start) {
        String text = new String(start, StandardCharsets.ISO_8859_1);
        return switch (request) {
            case ListObjectsV2Request _ -> LISTING.matcher(text).find();
            // An object that is corrupt still has an entity tag.
            case GetObjectRequest _ ->
                BackupFormatV1.hasMagic(start)
                        || (response.firstMatchingHeader("ETag").isPresent()
                                && response.firstMatchingHeader("Content-Type")
                                        .filter(type -> type.startsWith("text/html"))
                                        .isEmpty()
                                && !PAGE.matcher(text).find());
            // Some stores describe the result of an upload or a deletion in XML.
            default ->
                text.isBlank()
                        || (text.strip().startsWith("<?xml")
                                && !PAGE.matcher(text).find());
        };
    }
}
