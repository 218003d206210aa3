/** In the child's story, one trip between two cooks takes a minute. */
const STORY_MINUTE_MS = 40;

export const formatDuration = (ms: number, isForChild: boolean): string => {
  if (!isForChild) return `${ms} ms`;
  const minutes = Math.round(ms / STORY_MINUTE_MS);
  return `${minutes} ${minutes === 1 ? "minute" : "minutes"}`;
};
