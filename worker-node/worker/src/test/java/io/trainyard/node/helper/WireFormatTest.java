package io.trainyard.node.helper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.parts.PartSchedule;
import io.trainyard.data.item.parts.PartSpan;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.train.adaptive.LocalTask;
import io.trainyard.engine.train.adaptive.Pace;
import io.trainyard.engine.train.folds.FoldJob;
import io.trainyard.engine.train.folds.FoldProgress;
import io.trainyard.engine.train.folds.FoldResult;
import io.trainyard.engine.train.folds.FoldState;
import io.trainyard.engine.train.parallel.Round;
import io.trainyard.engine.train.parallel.ShardMetrics;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Pins what workers write into Redis. Other tests have the same version on both ends, so they would
 * not notice a renamed field. Increase {@code ExchangeKeys.FORMAT} with any change here.
 */
class WireFormatTest {
  private static final String PREFIX = "trainyard:helpers:13:";
  private static final String ATTEMPT = PREFIX + "run:2:";
  private static final String FOLD_JOB = ATTEMPT + "fold:1:4-8:3:0.5";

  private static final Round ROUND = new Round(2, 40, 2, List.of(0.5), false);
  private static final String ROUND_JSON =
      "{'epoch':2,'firstIteration':40,'shardCount':2,'learningRates':[0.5],'gradients':false}";

  private static final ShardMetrics METRICS =
      new ShardMetrics(new double[] {1.5, 2}, new double[] {Double.NaN, 1}, ScoreMetric.ACCURACY);
  private static final String METRICS_JSON =
      "{'losses':[1.5,2.0],'scores':['NaN',1.0],'metric':'ACCURACY'}";

  private static final String VALIDATION_JSON =
      "{'items':9,'accuracy':0.5,'loss':0.7,'confusion':[[9]]}";
  private static final String PROGRESS_JSON =
      "{'training':{'epochsDone':1,'iteration':8,"
          + "'epoch':{'iterations':2,'items':20,'loss':0.4,'seconds':0.1},"
          + "'lastLoss':0.3,'items':80,'seconds':0.6,'validation':"
          + VALIDATION_JSON
          + ",'best':{'epoch':1,'accuracy':0.5,'loss':0.7},'applied':[]},'halves':[],'answers':1,"
          + "'losses':{'mean':0.2,'learned':true,'improved':false,'highBatches':3}}";
  private static final String STATE_JSON = "{'progress':" + PROGRESS_JSON + ",'lengths':[2,4,3,1]}";

  private final InMemoryExchange exchange = new InMemoryExchange();
  private final ExchangeKeys keys = new ExchangeKeys("run", 2);
  private final FoldStore store = new FoldStore(exchange, keys);

  @Test
  void everyMessageKeepsItsJson() throws IOException {
    HelperMessage.ItemRange items = new HelperMessage.ItemRange(8, 4);
    PartSchedule.Holding holding = new PartSchedule.Holding(List.of(3), 9);
    HelperMessage.HoldParts hold = new HelperMessage.HoldParts(50, List.of(3));
    String holdJson = "{'type':'hold','partSize':50,'parts':[3]}";
    LocalTask task = new LocalTask(List.of(new PartSpan(3, 60, 8)), 90, List.of(0.5));
    Map<HelperMessage, String> messages =
        new HashMap<>(
            Map.of(
                new HelperMessage.Available("w", true, holding),
                "{'type':'available','worker':'w','ready':true,'holding':{'parts':[3],'capacity':9}}",
                new HelperMessage.Left("w"),
                "{'type':'left','worker':'w'}",
                new HelperMessage.LoadDataset(6),
                "{'type':'prepare','window':6}",
                new HelperMessage.UnloadDataset(),
                "{'type':'rest'}",
                new HelperMessage.TrainFixedShard(7, ROUND, 1, 90),
                "{'type':'learn','number':7,'round':" + ROUND_JSON + ",'share':1,'iteration':90}",
                new HelperMessage.FixedShardResult("w", 7, 1, METRICS),
                "{'type':'learned','worker':'w','round':7,'share':1,'metrics':"
                    + METRICS_JSON
                    + "}",
                new HelperMessage.TrainTasks(
                    7, true, new float[] {2}, List.of(task), hold, 4, false),
                "{'type':'tasks','sequence':7,'reset':true,'classWeights':[2.0],'tasks':[{'spans':[{'part':3,'from':60,'count':8}],'position':90,'learningRates':[0.5]}],'hold':"
                    + holdJson
                    + ",'bits':4,'gradients':false}",
                new HelperMessage.TaskResult(
                    "w", 7, METRICS, new Pace.Report(8, 30, 2), holding, 1.5),
                "{'type':'result','worker':'w','sequence':7,'metrics':"
                    + METRICS_JSON
                    + ",'report':{'items':8,'busyNanos':30,'lostNanos':2},'holding':{'parts':[3],'capacity':9},'megabits':1.5}",
                new HelperMessage.Predict(5, List.of(items)),
                "{'type':'answer','epochs':5,'ranges':[{'first':8,'count':4}]}",
                new HelperMessage.Predictions(5, items),
                "{'type':'answered','epochs':5,'range':{'first':8,'count':4}}"));
    messages.put(hold, holdJson);

    assertThat(messages).hasSameSizeAs(HelperMessage.class.getPermittedSubclasses());
    for (Map.Entry<HelperMessage, String> message : messages.entrySet()) {
      assertJson(message.getKey().encode(), message.getValue());
      assertJson(HelperMessage.decode(json(message.getValue())).encode(), message.getValue());
    }
  }

  @Test
  void theJobOfAFoldKeepsItsKeysAndJson() throws IOException {
    FoldJob job = new FoldJob(1, new FoldJob.Segment(4, 8, 3, 0.5), state());

    store.putJob(job);

    assertKeysOfState(FOLD_JOB + ":start:");
    assertJson(
        exchange.get(FOLD_JOB + ":start:").orElseThrow(),
        "{'fold':1,'stretch':{'from':4,'to':8,'epochs':3,'learningRate':0.5},'start':"
            + STATE_JSON
            + "}");
    assertThat(store.job(FOLD_JOB)).contains(job);
  }

  @Test
  void theResultOfAFoldKeepsItsKeysAndJson() throws IOException {
    String report =
        "{'job':'j','worker':'w','steps':[{'items':10,'loss':0.3,'accuracy':0.9}],'validations':["
            + VALIDATION_JSON
            + "],'divergedLoss':'NaN','warnings':['SLOW_LAYERS']}";
    FoldResult result = new FoldResult(Json.read(json(report), FoldResult.Report.class), state());

    store.putResult(FOLD_JOB, result);

    assertKeysOfState(FOLD_JOB + ":end:");
    assertJson(
        exchange.get(FOLD_JOB + ":end:").orElseThrow(),
        "{'report':" + report + ",'end':" + STATE_JSON + "}");
    assertThat(store.result(FOLD_JOB)).contains(result);
  }

  @Test
  void theKeysKeepTheirNames() {
    assertThat(
            List.of(
                keys.ownerInbox(),
                keys.helperInbox("w"),
                keys.predictions(),
                keys.jobs(),
                keys.foldJobs(),
                keys.treeJobs(),
                keys.jobsEnded(),
                keys.helperSlot(3)))
        .map(key -> key.replace(ATTEMPT, "/"))
        .containsExactly(
            "/owner",
            "/helper:w",
            "/answers",
            "/jobs",
            "/fold-jobs",
            "/tree-jobs",
            "/jobs-ended",
            "/place:3");
    assertThat(
            Stream.of(
                    keys.parameters(7, 1),
                    keys.moments(7, 1),
                    keys.result(7, 3, 1),
                    keys.finalParameters(5, 1))
                .flatMap(ExchangeArray::keys))
        .map(key -> key.replace(ATTEMPT, "/"))
        .containsExactly("/7:parameters:0", "/7:moments:0", "/7:result:3:0", "/kept:5:0");
    assertThat(ExchangeKeys.claim("j")).isEqualTo(PREFIX + "claim:j");
    assertThat(ExchangeKeys.computerOf("w")).isEqualTo(PREFIX + "computer:w");
  }

  private void assertKeysOfState(String header) {
    assertThat(exchange.values)
        .containsOnlyKeys(header, header + "0:0", header + "1:0", header + "2:0", header + "3:0");
  }

  private static FoldState state() throws IOException {
    return new FoldState(
        Json.read(json(PROGRESS_JSON), FoldProgress.class),
        FloatArray.zeros(2),
        FloatArray.zeros(4),
        FloatArray.zeros(3),
        FloatArray.zeros(1));
  }

  private static void assertJson(byte[] actual, String expected) throws IOException {
    assertThat(Json.tree(actual)).isEqualTo(Json.tree(json(expected)));
  }

  private static byte[] json(String singleQuoted) {
    return singleQuoted.replace('\'', '"').getBytes(UTF_8);
  }
}
