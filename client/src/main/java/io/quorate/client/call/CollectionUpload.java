package io.quorate.client.call;

import io.quorate.api.Bytes;
import io.quorate.api.Condition;
import io.quorate.api.Element;
import io.quorate.api.Lifetime;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.client.BulkResult;
import io.quorate.client.Refusal;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.protocol.KeyRequests;
import io.quorate.client.protocol.ProblemBody;
import io.quorate.client.protocol.Target;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Sends a collection in parts, each of which is a call. Not thread-safe. */
public final class CollectionUpload {

    /** A part of this size fits into a log entry even if each element changes different pages. */
    private static final int PART_ELEMENTS = 500;

    /** A larger element is sent in a separate part. */
    private static final int PART_BYTES = 256 << 10;

    /** An upload is restarted if the cluster no longer has it, as when the response to its last part was lost. */
    private static final int MAX_UPLOADS = 3;

    private final ClientCalls calls;
    private final Target key;
    private final Condition condition;
    private final Lifetime lifetime;

    /** Whether a last part may have been applied. */
    private boolean isInDoubt;

    public CollectionUpload(ClientCalls calls, Bytes key, Condition condition, Lifetime lifetime) {
        this.calls = calls;
        this.key = calls.scope().target(key);
        this.condition = condition;
        this.lifetime = lifetime;
    }

    public BulkResult send(Iterable<Element> elements) {
        BulkResult result = upload(elements.iterator());
        for (int uploads = 1; uploads < MAX_UPLOADS && failedWith(result, Problem.SESSION_ENDED); uploads++) {
            result = upload(elements.iterator());
        }
        return isInDoubt && result instanceof BulkResult.NotApplied rejected
                ? new BulkResult.Unknown(rejected.why().detail())
                : result;
    }

    private static boolean failedWith(BulkResult result, Problem problem) {
        return result instanceof BulkResult.NotApplied rejected
                && rejected.why().is(problem);
    }

    private BulkResult upload(Iterator<Element> rest) {
        String id = HexFormat.of().toHexDigits(UUID.randomUUID().getLeastSignificantBits());
        List<Element> pending = new ArrayList<>();
        long pendingBytes = 0;
        int limit = PART_ELEMENTS;
        for (int number = 0; ; ) {
            while (pending.size() < limit && pendingBytes <= PART_BYTES && rest.hasNext()) {
                pending.add(rest.next());
                pendingBytes += pending.get(pending.size() - 1).bytes();
            }
            int fitting = pendingBytes > PART_BYTES ? Math.max(1, pending.size() - 1) : pending.size();
            List<Element> elements = pending.subList(0, Math.min(limit, fitting));
            // A large collection ends with an empty part, because the response to a large write may lack the revision.
            boolean isLast = pending.isEmpty()
                    || (number == 0 && !rest.hasNext() && pendingBytes <= PART_BYTES && pending.size() <= limit);
            Part part = new Part(
                    KeyRequests.putCollection(key, elements, condition, lifetime)
                            .withParameter("upload", id)
                            .withParameter("part", Integer.toString(number))
                            .withParameter("more", Boolean.toString(!isLast)),
                    isLast);
            BulkResult result = calls.ofKey(key, part).run();
            if (failedWith(result, Problem.VALUE_TOO_LARGE) && elements.size() > 1 && !part.mayBeApplied) {
                limit = elements.size() / 2;
            } else if (isLast || !(result instanceof BulkResult.Applied)) {
                return result;
            } else {
                pendingBytes -= elements.stream().mapToLong(Element::bytes).sum();
                elements.clear();
                limit = Math.min(PART_ELEMENTS, limit * 2);
                number++;
            }
        }
    }

    private final class Part extends CallState<BulkResult> implements Retryable<BulkResult> {
        private final WireRequest request;
        private final boolean isLast;

        private boolean mayBeApplied;

        Part(WireRequest request, boolean isLast) {
            super(BulkResult.NotApplied::new);
            this.request = request;
            this.isLast = isLast;
        }

        @Override
        public WireRequest request() {
            return request;
        }

        @Override
        public Optional<BulkResult> onReply(WireReply reply) {
            if (reply instanceof WireReply.Response response && response.isSuccess()) {
                return Optional.of(new BulkResult.Applied(response.revision().orElse(Revision.NONE)));
            }
            Refusal why = ProblemBody.refusalOf(reply);
            if (!ProblemBody.isNotApplied(reply)) {
                mayBeApplied = true;
                isInDoubt |= isLast;
                last = why;
                return Optional.empty();
            }
            if (why.is(Problem.CONDITION_FAILED)) {
                return Optional.of(new BulkResult.ConditionFailed(isInDoubt));
            }
            return onRejected(why);
        }
    }
}
