package io.quorate.cli.command.key;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.api.json.ElementJson;
import io.quorate.cli.command.KeyText;
import io.quorate.cli.command.Output;
import io.quorate.client.ElementsResult;
import io.quorate.client.ElementsResult.Page;
import io.quorate.client.QuorateClient;
import io.quorate.client.Refusal;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.util.RawValue;

/** Prints the elements of a Redis collection: a line for each element, or a JSON object for each page. */
final class CollectionPrinter {
    private static final int ELEMENTS_PER_PAGE = 10_000;

    private CollectionPrinter() {}

    /** Returns false if the key is no collection. Fails at the end if the pages do not all have the same revision. */
    static boolean print(QuorateClient client, Bytes key, Output out) throws RequestFailedException {
        Optional<String> cursor = Optional.empty();
        Revision first = Revision.NONE;
        Page page;
        do {
            ElementsResult result = client.elementsWithTtls(key, cursor, ELEMENTS_PER_PAGE);
            if (cursor.isEmpty()
                    && result instanceof ElementsResult.NotServed(Refusal why)
                    && why.is(Problem.BAD_REQUEST)) {
                return false;
            }
            page = result.orThrow().orElseThrow(() -> SingleKeyCommand.missing(key));
            first = cursor.isEmpty() ? page.revision() : first;
            print(key, page, out);
            cursor = page.cursor();
        } while (cursor.isPresent() && !out.isClosed());
        if (!page.revision().equals(first)) {
            throw RequestFailedException.notApplied(
                    Problem.CONDITION_FAILED,
                    "The collection changed while it was being read, so elements may be missing or repeated.");
        }
        return true;
    }

    private static void print(Bytes key, Page page, Output out) {
        if (out.isJson()) {
            Map<String, Object> json = KeyText.json(key);
            json.put("type", page.summary().type());
            json.put("length", page.summary().length());
            json.put("revision", page.revision().toString());
            page.expiresMillis().ifPresent(millis -> json.put("expiresMillis", millis));
            json.put("elements", new RawValue(ElementJson.write(page.elements())));
            out.print("", json);
        } else {
            page.elements().forEach(element -> out.line(line(element)));
        }
    }

    /** The state and the consumer groups of a stream have named parts, which sets them apart from its entries. */
    private static String line(Element element) {
        Element.Kind kind = element.kind();
        List<Bytes> columns =
                kind == Element.Kind.EXPIRING_FIELD ? element.parts().subList(0, 2) : element.parts();
        return kind.type().equals(Element.Kind.ENTRY.type()) && kind != Element.Kind.ENTRY
                ? kind.names().stream()
                        .map(name -> name + "=" + KeyText.onOneLine(element.part(name)))
                        .collect(Collectors.joining("\t"))
                : columns.stream().map(KeyText::onOneLine).collect(Collectors.joining("\t"));
    }
}
