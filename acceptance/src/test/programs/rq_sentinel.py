"""Arguments: the Sentinel port, the CA certificate, and the passwords of the sentinels and of the user app."""

import sys

from redis import Sentinel
from rq import Queue, Worker

port, ca, sentinel_password, password = sys.argv[1:]
tls = {"ssl": True, "ssl_ca_certs": ca, "ssl_check_hostname": True}
sentinels = [("localhost", int(port))]
sentinel = Sentinel(sentinels, min_other_sentinels=2, sentinel_kwargs=tls | {"password": sentinel_password})
master = sentinel.master_for("jobs", db=1, username="app", password=password, **tls)
queue = Queue(connection=master)
job = queue.enqueue("operator.mul", 6, 7)
Worker([queue], connection=master).work(burst=True)
assert job.return_value() == 42
job.delete()
