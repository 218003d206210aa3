import { Explained, Mark } from "../../kit/index.ts";

/** Stands in for a hacked bank's log. */
export function Secret({ y, size }: { readonly y: number; readonly size: number }) {
  return (
    <Explained
      as="Question mark: a hacked bank’s own log could say anything"
      forChild="Question mark: a fibber’s list is a secret"
    >
      <Mark kind="unknown" y={y} size={size} />
    </Explained>
  );
}
