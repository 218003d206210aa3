import { useEnvironment } from "../../kit/index.ts";

/**
 * Returns a function that rounds the times in a text down to the whole numbers of the child’s story. The toy and the
 * lab keep the tenths, which can decide the winner there.
 */
export function useStoryTime(): (text: string) => string {
  const { isForChild, isLab, dialFor } = useEnvironment();
  const isRounded = isForChild && !isLab && !dialFor("set skew");
  return (text) => (isRounded ? text.replaceAll(/\.\d(?= s\b)/g, "") : text);
}
