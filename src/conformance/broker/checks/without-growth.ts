import type { Body, CheckSeries, CheckStep } from "../model/check.ts";

/**
 * Changes a series for a broker without CreatePartitions: its topic has all partitions from the start.
 * So only the step that would add them is absent.
 */
export function startWithAllPartitions(series: CheckSeries): CheckSeries {
  const growthAt = series.steps.findIndex(({ growsTo }) => growsTo);
  if (growthAt < 0) return series;
  const adapt = (step: CheckStep, index: number): CheckStep => {
    if (index === growthAt) return { ...step, stopsSeries: false };
    return index < growthAt && step.api === "Metadata" ? { ...step, only: selectFirstPartition } : step;
  };
  return { ...series, partitionCount: series.steps[growthAt]!.growsTo!, steps: series.steps.map(adapt) };
}

/** Kafka's recorded response has only that one. */
function selectFirstPartition(response: Body): Body {
  const keepFirst = (topic: Body): Body => ({
    ...topic,
    partitions: topic.partitions.filter(({ partitionIndex }: Body) => partitionIndex === 0),
  });
  return { ...response, topics: response.topics.map(keepFirst) };
}
