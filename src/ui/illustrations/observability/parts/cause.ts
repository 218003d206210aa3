import type { Shop } from "../../../../protocols/observability/evidence.ts";

/** Returns the service that the evidence on the board points to, if any. It may be innocent. */
export function causeIn({ evidence, services }: Shop): string | undefined {
  if (evidence.type === "logs") {
    const { lines } = evidence;
    // Without a line that gives a cause, the trail ends at the deepest service that a line names.
    return (
      lines.findLast(({ isCause }) => isCause)?.service ??
      services.findLast(({ id }) => lines.some(({ text }) => text.split(" ").includes(id)))?.id
    );
  }
  if (evidence.type !== "timelines" || !evidence.showsSelfTime) return undefined;
  const tracks = evidence.timelines[0]?.tracks ?? [];
  if (tracks.length < services.length) return undefined;
  return tracks.toSorted((a, b) => b.selfMs - a.selfMs)[0]?.service;
}
