/** Collects the words that a crowded canvas has no room for, so that the page can show them next to it. */
import type { NodeFrame, Severity } from "../../../worker/messages/frame.ts";
import type { NodeInfo } from "../../../worker/messages/manifest.ts";
import { speechOf } from "../../canvas/kit/people.ts";
import { endOf, readerText, withFailedReaders } from "../../canvas/kit/tapes.ts";

export interface OmittedWords {
  /** The part that would have shown the words. */
  readonly part: "bubble" | "status" | "log";
  /** The nodes that say the same thing, or the label of a broker's log. */
  readonly subjects: readonly string[];
  readonly text: string;
  readonly note?: string | undefined;
  readonly severity: Severity;
}

const MAX_ITEMS = 5;
const URGENCY: readonly Severity[] = ["bad", "warning", "good", "plain"];

/**
 * Returns what the given nodes say in their bubbles and status lines, and which readers have fallen behind in a broker's
 * logs. Bubbles come first, and a failure pushes out routine news. A `child` gets plain words and no status lines, as on the canvas.
 */
export function omittedWords(
  infos: readonly NodeInfo[],
  nodes: ReadonlyMap<string, NodeFrame>,
  child: boolean,
): OmittedWords[] {
  const merged = new Map<string, OmittedWords>();
  for (const info of infos) {
    const frame = nodes.get(info.id);
    for (const words of frame ? wordsOf(info, withFailedReaders(frame, nodes), child) : []) {
      const key = [words.part, words.text, words.note].join();
      merged.set(key, {
        ...words,
        subjects: [...(merged.get(key)?.subjects ?? []), ...words.subjects],
      });
    }
  }
  const rank = ({ part, severity }: OmittedWords) =>
    part === "bubble" ? -1 : URGENCY.indexOf(severity);
  const all = [...merged.values()].toSorted((a, b) => rank(a) - rank(b));
  const failing = all.some(({ part, severity }) => part !== "bubble" && severity === "bad");
  return all
    .filter((words) => !failing || rank(words) <= URGENCY.indexOf("warning"))
    .slice(0, MAX_ITEMS);
}

function wordsOf(
  { id, kind, body, room }: NodeInfo,
  frame: NodeFrame,
  child: boolean,
): OmittedWords[] {
  const subjects = [id];
  if (body === "user" || (body === undefined && kind === "client")) {
    const speech = speechOf(frame, room?.ownWords);
    return speech ? [{ part: "bubble", subjects, ...speech }] : [];
  }
  const { caption, severity = "plain", tapes = [] } = frame.view;
  const behind = (body === "broker" ? tapes : []).flatMap((tape) =>
    (tape.readers ?? [])
      .filter(({ failed, offset }) => failed === true || endOf(tape) - offset > 1)
      .map((reader): OmittedWords => ({
        part: "log",
        subjects: [tape.label ?? id],
        text: readerText(tape, reader, child),
        severity: reader.failed ? "bad" : "plain",
      })),
  );
  if (child || !caption || room?.status === 0) return behind;
  return [...behind, { part: "status", subjects, text: caption, severity }];
}
