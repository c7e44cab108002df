package io.quorate.cli.transfer;

import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** Takes the batches of each partition to the worker that led it at first. A wrong guess costs one more hop. */
public final class LeadersDoor implements Importer.Door {
    private final ClusterClient client;
    private JsonNode map = NullNode.getInstance();

    public LeadersDoor(ClusterClient client) {
        this.client = client;
    }

    @Override
    public int partitions() {
        try {
            map = client.controller("/map");
            return map.path("partitions").asInt(0);
        } catch (RequestFailedException toldByTheFirstBatch) {
            return 0;
        }
    }

    @Override
    public String cluster() {
        return map.path("cluster").asString("");
    }

    @Override
    public JsonNode batch(String body) throws RequestFailedException {
        return client.batch(body);
    }

    @Override
    public JsonNode batch(int partition, String body) throws RequestFailedException {
        String leader = map.at("/routes/" + partition + "/leader/worker").asString("");
        return client.batch(map.path("workers").path(leader).path("http").asString(""), body);
    }
}
