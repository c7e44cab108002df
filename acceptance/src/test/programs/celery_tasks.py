"""Arguments: Redis URLs. The first is for the producer, and the second for the worker, which imports this file."""

import os
import subprocess
import sys
import time
from pathlib import Path

from celery import Celery, chord

TASKS = 20
DELAY_SECONDS = 0.5
TIMEOUT_SECONDS = 60

url = os.environ.get("WORKER_URL") or sys.argv[1]
app = Celery("celery_tasks", broker=url, backend=url)


@app.task
def double(number):
    return 2 * number


@app.task
def total(numbers):
    return sum(numbers)


@app.task
def clock():
    return time.time()


@app.task(bind=True, autoretry_for=[ValueError], max_retries=2, default_retry_delay=0.05, acks_late=True)
def flaky(self, failures):
    if self.request.retries < failures:
        raise ValueError("not yet")
    return self.request.retries


def check():
    workflow = chord((double.s(number) for number in range(TASKS)), total.s()) | double.s()
    assert workflow.delay().get(TIMEOUT_SECONDS) == 4 * sum(range(TASKS))

    due = time.time() + DELAY_SECONDS
    assert clock.apply_async(countdown=DELAY_SECONDS, priority=6).get(TIMEOUT_SECONDS) >= due
    assert flaky.delay(2).get(TIMEOUT_SECONDS) == 2
    assert isinstance(flaky.delay(3).get(TIMEOUT_SECONDS, propagate=False), ValueError)

    inspect = app.control.inspect(timeout=TIMEOUT_SECONDS, limit=1)
    assert inspect.ping() == {"worker@test": {"ok": "pong"}}
    assert inspect.stats()["worker@test"]["total"]["celery_tasks.double"] == TASKS + 1


if __name__ == "__main__":
    command = [sys.executable, "-m", "celery", "-A", "celery_tasks", "worker", "-c", "2", "-n", "worker@test"]
    with subprocess.Popen(command, cwd=Path(__file__).parent, env=os.environ | {"WORKER_URL": sys.argv[2]}) as worker:
        try:
            check()
        finally:
            worker.terminate()
    assert worker.returncode == 0
