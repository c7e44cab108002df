"""Arguments: a file, a number of tasks, and Redis URLs.

Sends the tasks, and runs a worker for each URL until it is killed. Each task appends its number to the file.
"""

import os
import subprocess
import sys
from pathlib import Path

from celery import Celery

app = Celery("celery_consumers", broker=os.environ.get("WORKER_URL") or sys.argv[3])
# Celery itself restores the tasks that it has prefetched when its connection fails, by default after an hour.
app.conf.broker_transport_options = {"visibility_timeout": 5}


@app.task
def note(number):
    with open(os.environ["NOTES"], "a") as notes:
        notes.write(f"{number}\n")


if __name__ == "__main__":
    for each in range(int(sys.argv[2])):
        note.delay(each + 1)
    command = [sys.executable, "-m", "celery", "-A", "celery_consumers", "worker", "-P", "solo", "--without-mingle"]
    workers = [
        subprocess.Popen(command, cwd=Path(__file__).parent, env=os.environ | {"NOTES": sys.argv[1], "WORKER_URL": url})
        for url in sys.argv[3:]
    ]
    for worker in workers:
        worker.wait()
