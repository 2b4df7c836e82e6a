"""Fits the weights of lab/app/search/faq_signals.def to labelled questions. It needs NumPy.

    python3 tests/search/fit.py build/release/tests/test_relevance tests/search/relevance.tsv

The choice is a softmax regression over the entries, and the acceptance is a logistic regression on
the chosen entry. Never pass held-out.tsv, because its score would then say nothing.
"""
import importlib
import re
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import Any

# The linters run without NumPy.
np = importlib.import_module("numpy")

WEIGHTS = Path(__file__).resolve().parents[2] / "lab/app/search/faq_signals.def"
ROW = re.compile(r"^SIGNAL\((\w+),.*$", re.MULTILINE)
PENALTY = 0.5
STEPS = 15
FALSE_ACCEPTANCE = 0.028


@dataclass
class Question:
    is_covered: bool
    signals: Any  # A row for each entry.
    answers: Any  # Whether each of those entries answers the question.


def is_labelled(entry: str, labels: str) -> bool:
    return any(label in (entry, entry.split("/")[0]) for label in labels.split(","))


def measure(program: str, paths: list[str]) -> list[Question]:
    lines = [line for path in paths for line in Path(path).read_text("utf-8").splitlines()]
    rows = [line.split("\t") for line in lines if "\t" in line]
    output = subprocess.run([program, "--signals"], input="".join(row[1] + "\n" for row in rows),
                            stdout=subprocess.PIPE, encoding="utf-8", check=True).stdout

    questions = []
    for (labels, _), block in zip(rows, re.split(r"(?m)^level \d\n", output)[1:]):
        entries = [line.split() for line in block.splitlines()]
        if entries:
            signals = np.array([entry[1:] for entry in entries], float)
            answers = np.array([is_labelled(entry[0], labels) for entry in entries])
            questions.append(Question(not labels.startswith("-"), signals, answers))
    return questions


def fit_choice(questions: list[Question]) -> Any:
    weights = np.zeros(questions[0].signals.shape[1])
    for step in range(STEPS):
        gradient, hessian = -PENALTY * weights, PENALTY * np.eye(len(weights))
        for question in questions:
            if not question.answers.any():
                continue
            shares = np.exp(question.signals @ weights)
            shares /= shares.sum()
            centered = question.signals - shares @ question.signals
            gradient += (shares * question.answers) @ centered / (shares @ question.answers)
            hessian += centered.T * shares @ centered

        # Newton's method overshoots while it is far from the optimum.
        weights += min(1, (step + 1) / 8) * np.linalg.solve(hessian, gradient)
    return weights


def fit_acceptance(questions: list[Question], choice: Any) -> Any:
    chosen = [(question, (question.signals @ choice).argmax()) for question in questions]
    chosen = [(question, i) for question, i in chosen
              if question.answers[i] or not question.is_covered]
    signals = np.array([question.signals[i] for question, i in chosen])
    answers = np.array([question.answers[i] for question, i in chosen])

    # The last signal is the constant, which has no penalty.
    weights = np.zeros(len(choice))
    penalty = np.diag([PENALTY] * (len(choice) - 1) + [0])
    for _ in range(STEPS):
        estimates = 1 / (1 + np.exp(-signals @ weights))
        hessian = signals.T * (estimates * (1 - estimates)) @ signals + penalty
        weights += np.linalg.solve(hessian, (answers - estimates) @ signals - penalty @ weights)

    weights[-1] -= np.quantile(signals[~answers] @ weights, 1 - FALSE_ACCEPTANCE)
    return weights


def write_weights(choice: Any, acceptance: Any) -> None:
    pairs = (f"{round(first, 2) + 0:g}, {round(second, 2) + 0:g}"
             for first, second in zip(choice, acceptance))
    WEIGHTS.write_text(ROW.sub(lambda row: f"SIGNAL({row[1]}, {next(pairs)})", WEIGHTS.read_text()))


def main() -> None:
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    questions = measure(sys.argv[1], sys.argv[2:])
    choice = fit_choice(questions)
    write_weights(choice, fit_acceptance(questions, choice))


if __name__ == "__main__":
    main()
