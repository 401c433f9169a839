import wave

import numpy as np


def write(file, *pitches):
    seconds = [np.sin(pitch * np.arange(16_000)) for pitch in pitches]
    file.parent.mkdir(parents=True, exist_ok=True)
    with wave.open(str(file), "wb") as clip:
        clip.setparams((1, 2, 16_000, 0, "NONE", ""))
        clip.writeframes((9000 * np.concatenate(seconds)).astype("<i2").tobytes())
    return file


def test_each_window_of_a_sound_gets_a_row(cluster, tmp_path):
    for i in range(20):
        write(tmp_path / "tones" / "low" / f"{i}.wav", 0.1 + i / 1000)
        write(tmp_path / "tones" / "high" / f"{i}.wav", 1.5 + i / 100)
    model = cluster.train(tmp_path / "tones", encoder="none", folds=1)

    answers = model.predict([write(tmp_path / "a.wav", 0.11, 1.6), write(tmp_path / "b.wav", 1.6)])

    assert list(answers.file) == ["a.wav", "a.wav", "b.wav"]
    assert list(answers["from"]) == [0, 1, 0]
    assert list(answers.prediction) == ["low", "high", "high"]
