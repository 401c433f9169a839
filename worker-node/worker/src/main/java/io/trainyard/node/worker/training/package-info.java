/**
 * Executes one attempt of a run with the engine, on the worker's single training thread.
 *
 * <p>{@link EngineTrainingBackend} starts an {@link EngineTrainingSession}, which takes these
 * steps:
 *
 * <ol>
 *   <li>{@link StartingStateFinder} finds the checkpoint or model to start from.
 *   <li>{@link AttemptDataLoader} loads the dataset or its embeddings.
 *   <li>{@link AttemptTrainer} chooses the kind of helpers and runs the engine's training loop.
 *       {@link EngineTrainingListener} passes its progress to {@link RunReporter} and {@link
 *       CheckpointSaver}. {@link AttemptTrees} and {@link FineTuning} add their work around the
 *       loop.
 *   <li>{@link ModelMaker} builds the model, {@link ModelAssessor} calibrates and assesses it, and
 *       {@link ModelSaver} stores it.
 * </ol>
 *
 * <p>{@link TrainingControl} carries requests to stop or steer to the training thread. {@link
 * FailureClassifier} decides whether a failure ends the run. While the worker has no run of its
 * own, the backend helps another one, with data from {@link RunDatasets}.
 */
@NullMarked
package io.trainyard.node.worker.training;

import org.jspecify.annotations.NullMarked;
