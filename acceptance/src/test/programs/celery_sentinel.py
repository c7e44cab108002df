"""Arguments: the addresses of the sentinels. See FailoverClients for the output."""

import os
import subprocess
import sys
import time
from pathlib import Path

from celery import Celery
from kombu.exceptions import OperationalError

broker = os.environ.setdefault("BROKER", ";".join(f"sentinel://{address}" for address in sys.argv[1:]))
app = Celery("celery_sentinel", broker=broker)
app.conf.broker_transport_options = {"master_name": "mymaster", "socket_timeout": 2, "visibility_timeout": 5}


def say(line):
    os.write(1, f"{line}\n".encode())


@app.task
def note(number):
    say(f"done {number}")


if __name__ == "__main__":
    command = [sys.executable, "-m", "celery", "-A", "celery_sentinel", "worker", "-P", "solo", "--without-mingle"]
    subprocess.Popen(command, cwd=Path(__file__).parent)
    for each in range(1, 100_001):
        time.sleep(0.05)
        try:
            note.delay(each)
            say(f"sent {each}")
        except OperationalError as error:
            say(f"error {error}")
