/**
 * Shares a run without {@code --workers} among the computers that are free. The engine's package
 * {@code adaptive} has the arithmetic; this one has the conversation.
 *
 * <p><b>The owner.</b> {@link AdaptiveHelperCoordinator} answers each message of a helper at once.
 * Its {@link AdaptiveHelperRoster} has a {@link RecruitedHelper} for each helper, and releases one
 * that is late or saves no time, until its {@link HelperReleaseBackoff} is over. {@link
 * PartAssignment} tells helpers which data to fetch, and {@link ResultCheck} keeps faulty results
 * out. After the last epoch, {@link HelperPredictions} shares the test and the assessment.
 *
 * <p><b>A helper.</b> {@link TaskExecutor} trains the tasks on a {@link PartDataset}. It always has
 * the next task at hand, so it computes while its result and the owner's answer travel.
 */
@NullMarked
package io.trainyard.node.helper.adaptive;

import org.jspecify.annotations.NullMarked;
