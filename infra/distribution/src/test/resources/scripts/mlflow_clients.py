"""Reports through MLflow's own functions, Lightning and Transformers, and knows no Trainyard."""

import math
import os
import pathlib
import time

import lightning
import mlflow
import torch
import transformers
from lightning.pytorch.loggers import MLFlowLogger
from sklearn.dummy import DummyClassifier

torch.set_num_threads(1)

with mlflow.start_run(run_name="unchanged") as run:
    mlflow.log_param("rate", 0.1)
    mlflow.log_params({"depth": 3})
    mlflow.set_tag("stage", "trial")
    for step in range(3):
        mlflow.log_metric("plain", step / 2, step=10 * step)
        mlflow.log_metric("stepless", step)
    mlflow.log_metrics({"odd": math.nan, "huge": -math.inf})
    pathlib.Path("notes ä+.txt").write_text("kept", encoding="utf-8")
    mlflow.log_artifact("notes ä+.txt", "texts")
    mlflow.log_table({"row": [1]}, "table.json")
    mlflow.log_table({"row": [2]}, "table.json")
    assert "[[1],[2]]" in mlflow.artifacts.load_text(f"runs:/{run.info.run_id}/table.json")
    model = mlflow.sklearn.log_model(
        DummyClassifier().fit([[0]], [7]),
        name="model",
        registered_model_name="best",
        serialization_format="cloudpickle",
        pip_requirements=[],
    )
    assert mlflow.sklearn.load_model(model.model_uri).predict([[0]]) == [7]
    assert mlflow.get_run(run.info.run_id).data.params["rate"] == "0.1"

began = time.monotonic()
try:
    mlflow.MlflowClient().get_model_version("earlier", "1")
except mlflow.MlflowException as refusal:
    print("refused:", refusal, "at once" if time.monotonic() - began < 20 else "after retries")


class Line(lightning.LightningModule):
    def __init__(self, width):
        super().__init__()
        self.save_hyperparameters()
        self.layer = torch.nn.Linear(width, 1)

    def training_step(self, batch, index):
        loss = self.layer(batch).square().mean()
        self.log("lightning_loss", loss)
        return loss

    def configure_optimizers(self):
        return torch.optim.SGD(self.parameters(), lr=0.1)


def fit(logger):
    trainer = lightning.Trainer(logger=logger, max_epochs=1, log_every_n_steps=1, accelerator="cpu")
    trainer.fit(Line(width=2), torch.utils.data.DataLoader(torch.randn(8, 2), batch_size=2))


fit(MLFlowLogger(run_name="by-lightning", log_model=True))

config = transformers.BertConfig(
    vocab_size=10, hidden_size=8, num_hidden_layers=1, num_attention_heads=1, intermediate_size=8
)
transformers.Trainer(
    model=transformers.BertForSequenceClassification(config),
    args=transformers.TrainingArguments(
        "out",
        run_name="by-transformers",
        report_to="mlflow",
        max_steps=5,
        logging_steps=1,
        save_strategy="no",
        use_cpu=True,
    ),
    train_dataset=[{"input_ids": [1, 2, item], "labels": item % 2} for item in range(8)],
).train()
mlflow.end_run()

os.environ["MLFLOW_ALLOW_FILE_STORE"] = "true"
own = MLFlowLogger(run_name="copied", save_dir="own", log_model=True)
fit(own)
assert len(mlflow.MlflowClient("file:own").get_metric_history(own.run_id, "lightning_loss")) == 4
