package io.quorate.cli.command.key;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Problem;
import io.quorate.api.json.ElementJson;
import io.quorate.cli.command.KeyCalls;
import io.quorate.cli.command.KeyText;
import io.quorate.cli.command.Output;
import io.quorate.client.ElementsResult.Page;
import io.quorate.client.QuorateClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.util.RawValue;

/** Prints the elements of a Redis collection: a line for each element, or a JSON object for each page. */
final class CollectionPrinter {
    private CollectionPrinter() {}

    /** Prints the first page and those after it. Fails at the end if they do not all have the same revision. */
    static void print(QuorateClient client, Bytes key, Page first, Output out) throws RequestFailedException {
        Page page = first;
        print(key, page, out);
        while (page.cursor().isPresent() && !out.isClosed()) {
            page = KeyCalls.elements(client, key, page.cursor());
            print(key, page, out);
        }
        if (!page.revision().equals(first.revision())) {
            throw RequestFailedException.notApplied(
                    Problem.CONDITION_FAILED,
                    "The collection changed while it was being read, so elements may be missing or repeated.");
        }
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
