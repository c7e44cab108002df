"""Arguments: Redis URLs. The first is for the producer, and the second for the worker."""

import subprocess
import sys
import time
from datetime import timedelta

from redis import Redis
from rq import Queue, Retry, Worker
from rq.command import send_shutdown_command

JOBS = 3
POLL_SECONDS = 0.05
RQ = [sys.executable, "-c", "from rq.cli import main; main()"]


def result(job):
    while job.get_status() not in ("finished", "failed"):
        time.sleep(POLL_SECONDS)
    return job.return_value()


def check(queue):
    jobs = [queue.enqueue("operator.mul", 2, number) for number in range(JOBS)]
    scheduled = queue.enqueue_in(timedelta(seconds=1), "time.time")
    dependent = queue.enqueue("time.time", depends_on=scheduled)
    failing = queue.enqueue("operator.truediv", 1, 0, retry=Retry(max=2))
    assert [result(job) for job in jobs] == [2 * number for number in range(JOBS)]
    assert result(dependent) > result(scheduled)
    assert result(failing) is None
    failing.refresh()
    assert failing.retries_left == 0
    assert "ZeroDivisionError" in failing.latest_result().exc_string
    assert queue.failed_job_registry.get_job_ids() == [failing.id]
    assert queue.finished_job_registry.count == JOBS + 2

    assert [worker.name for worker in Worker.all(queue=queue)] == ["only"]
    assert "1 workers, 1 queues" in subprocess.check_output([*RQ, "info", "--url", sys.argv[1]], text=True)


connection = Redis.from_url(sys.argv[1])
with subprocess.Popen([*RQ, "worker", "--url", sys.argv[2], "--name", "only", "--with-scheduler"]) as process:
    try:
        check(Queue(connection=connection))
        send_shutdown_command(connection, "only")
        assert process.wait() == 0
    finally:
        process.terminate()
