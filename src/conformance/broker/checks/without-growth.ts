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

/** Keeps partition 0 of each topic, because Kafka's recorded response has no others. */
export function selectFirstPartition(response: Body): Body {
  const isFirst = ({ partitionIndex }: Body): boolean => partitionIndex === 0;
  const topics = response.topics?.map((topic: Body) => ({ ...topic, partitions: topic.partitions.filter(isFirst) }));
  return { ...response, topics };
}
