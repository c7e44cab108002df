"""Arguments: the addresses of the cluster's nodes. See FailoverClients for the output."""

import sys
import time

from redis.cluster import ClusterNode, RedisCluster
from redis.exceptions import RedisClusterException, RedisError

nodes = [ClusterNode(host, int(port)) for host, port in (address.split(":") for address in sys.argv[1:])]
client = RedisCluster(startup_nodes=nodes, decode_responses=True)
for number in range(1, 100_001):
    time.sleep(0.05)
    try:
        client.set(f"redis-py:{number}", number)
        print(f"done {client.get(f'redis-py:{number}')}\nsent {number}", flush=True)
    except (RedisError, RedisClusterException) as error:
        print(f"error {error}", flush=True)
