#!/usr/bin/env python3
"""Uses an installed Trainyard as a new user would. Exits with 0 only if everything worked.

Usage: try-program.py [--steps table,kill,...] [--kill COMMAND] -- TRAINYARD...
It writes its inputs into the working folder, and leaves Trainyard running.
"""

import argparse
import csv
import datetime
import json
import math
import os
import random
import signal
import struct
import subprocess
import sys
import time
import wave
import zlib
from pathlib import Path

LIMIT_SECONDS = 900
chance = random.Random(1)


def check(holds, problem):
    if not holds:
        sys.exit(f"FAILED: {problem}")


def trainyard(*words, show=True):
    # Not a pipe, which stays open while a process that the command has started runs.
    with open("output.txt", "wb") as output:
        command = [*options.command, *words]
        code = subprocess.call(
            command, stdin=subprocess.DEVNULL, stdout=output, timeout=LIMIT_SECONDS
        )
    text = Path("output.txt").read_text(encoding="utf-8", errors="replace")
    if show or code:
        print("$ trainyard", *words, "\n" + "\n".join(text.splitlines()[-30:]), flush=True)
    check(code == 0, f"trainyard {' '.join(words)} ended with {code}")
    return text


def write_table(name, header, rows):
    with open(name, "w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows([header, *rows])


def predict(*words):
    trainyard("predict", "last", *words, "-o", "answers.csv", "--force")
    with open("answers.csv", encoding="utf-8-sig", newline="") as file:
        return [row["prediction"] for row in csv.DictReader(file)]


def expect(answers, right):
    check(answers == right, f"the answers are {answers}, not {right}")


def write_rows():
    pairs = [(chance.randint(0, 100), chance.randint(0, 100)) for _ in range(200)]
    write_table(
        "данные ü.csv",
        ["a", "b", "size"],
        [(a, b, "groß" if a > 50 else "klein") for a, b in pairs],
    )
    write_table("new rows.csv", ["a", "b"], [(95, 40), (5, 40)])


def doctor():
    report = trainyard("doctor")
    line = "ONNX Runtime and the tokenizers load"
    check(line in report, f'the doctor does not say "{line}"')


def table():
    write_rows()
    verdict = trainyard(
        "train", "данные ü.csv", "--label", "size", "--folds", "2", "--epochs", "10"
    )
    check("boosted trees (weight" in " ".join(verdict.split()), "the model has no trees")
    expect(predict("new rows.csv"), ["groß", "klein"])


def training_worker():
    until = time.monotonic() + LIMIT_SECONDS
    while time.monotonic() < until:
        for service in json.loads(trainyard("status", "--json", show=False))["services"]:
            if service.get("run"):
                return service["pid"]
    sys.exit("FAILED: no worker trains")


def kill():
    write_rows()
    # This run takes several times as long as the command that finds its worker.
    long = ["--folds", "1", "--epochs", "1500", "--patience", "0", "--batch-size", "4"]
    trainyard("train", "данные ü.csv", "--label", "size", *long, "--detach")
    worker = training_worker()
    if options.kill:
        subprocess.run([*options.kill.split(), str(worker)], stdin=subprocess.DEVNULL, check=True)
    else:
        os.kill(worker, getattr(signal, "SIGKILL", signal.SIGTERM))
    trainyard("logs", "last", "--follow", show=False)
    run = json.loads(trainyard("show", "last", "--json", show=False))
    check(
        (run["state"], run["attempt"]) == ("SUCCEEDED", 2),
        f"attempt {run['attempt']} is {run['state']}",
    )
    expect(predict("new rows.csv"), ["groß", "klein"])


def write_photo(path, kind):
    def chunk(name, data):
        return (
            struct.pack(">I", len(data)) + name + data + struct.pack(">I", zlib.crc32(name + data))
        )

    width, shade = chance.randint(6, 14), chance.randint(150, 255)
    colour = bytes([shade, 30, 30] if kind == "stripes" else [30, 30, shade])
    dark = [
        [(x // width + (y // width if kind == "squares" else 0)) % 2 for x in range(128)]
        for y in range(128)
    ]
    pixels = b"".join(
        b"\0" + b"".join(colour if dot else b"\xff\xff\xff" for dot in row) for row in dark
    )
    header = chunk(b"IHDR", struct.pack(">IIBBBBB", 128, 128, 8, 2, 0, 0, 0))
    path.write_bytes(
        b"\x89PNG\r\n\x1a\n" + header + chunk(b"IDAT", zlib.compress(pixels)) + chunk(b"IEND", b"")
    )


def write_sound(path, kind):
    pitch = chance.uniform(300, 600) * 2 * math.pi / 16000
    samples = [
        math.sin(pitch * i) if kind == "tone" else chance.uniform(-1, 1) for i in range(16000)
    ]
    with wave.open(str(path), "wb") as file:
        file.setparams((1, 2, 16000, 0, "NONE", ""))
        file.writeframes(struct.pack("<16000h", *(int(9000 * sample) for sample in samples)))


def write_text(path, kind):
    words = {
        "food": "bread soup cheese apple rice cake salad",
        "sport": "football tennis goal match race team coach",
    }
    path.write_text(
        "We talked all evening about {}, {} and {}.".format(*chance.sample(words[kind].split(), 3))
    )


def learn_folder(name, ending, write, kinds, encoder):
    for kind in kinds:
        Path(name, kind).mkdir(parents=True, exist_ok=True)
        for number in range(20):
            write(Path(name, kind, f"{number}{ending}"), kind)
        write(Path(f"new {kind}{ending}"), kind)
    trainyard("train", name, "--encoder", encoder, "--folds", "2")
    expect(predict(*(f"new {kind}{ending}" for kind in kinds)), kinds)


def photos():
    learn_folder("my photos", ".png", write_photo, ["squares", "stripes"], "resnet18")


def sounds():
    learn_folder("sounds", ".wav", write_sound, ["noise", "tone"], "whisper-tiny")


def texts():
    learn_folder("texts", ".txt", write_text, ["food", "sport"], "minilm")


def forecast():
    days = [datetime.date(2025, 1, 6) + datetime.timedelta(days) for days in range(140)]
    week = [100, 100, 100, 100, 100, 200, 200]
    write_table(
        "sales.csv",
        ["date", "sales"],
        [(day, week[day.weekday()] + chance.randint(-5, 5)) for day in days],
    )
    trainyard("train", "sales.csv", "--label", "sales", "--horizon", "7")
    expect([round(float(value), -2) for value in predict()], week)


STEPS = {step.__name__: step for step in (doctor, table, kill, photos, forecast, texts, sounds)}
parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("--steps", default=",".join(STEPS))
parser.add_argument("--kill", help="the command that ends the process whose id is appended")
parser.add_argument("command", nargs="+")
options = parser.parse_args()
sys.stdout.reconfigure(encoding="utf-8")
for step in options.steps.split(","):
    began = time.monotonic()
    print(f"\n== {step}", flush=True)
    STEPS[step]()
    print(f"MEASURED: {step}: {time.monotonic() - began:.0f} s", flush=True)
