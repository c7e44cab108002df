"""Arguments: a file, the producer's Redis URL, and those of the workers.

Each line of input has the first and last number of the tasks to send. Each task appends its number to the file.
"""

import os
import subprocess
import sys
from pathlib import Path

from celery import Celery

app = Celery("celery_consumers", broker=os.environ.get("WORKER_URL") or sys.argv[2])
# Celery itself restores the tasks that it has prefetched when its connection fails, by default after an hour.
app.conf.broker_transport_options = {"visibility_timeout": 5}


@app.task
def note(number):
    with open(os.environ["NOTES"], "a") as notes:
        notes.write(f"{number}\n")


if __name__ == "__main__":
    command = [sys.executable, "-m", "celery", "-A", "celery_consumers", "worker", "-P", "solo", "--without-mingle"]
    for url in sys.argv[3:]:
        subprocess.Popen(command, cwd=Path(__file__).parent, env=os.environ | {"NOTES": sys.argv[1], "WORKER_URL": url})
    for line in sys.stdin:
        first, last = map(int, line.split())
        for each in range(first, last + 1):
            note.delay(each)
