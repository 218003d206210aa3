/**
 * How a link says that its run or scene is presented: `&present=1&level=expert&beside=set:mode:AP&left=CP&right=AP&caption.2.1=Why?`.
 * Links come from strangers: what is not understood is left out, and all texts are bounded.
 */
import { LEVELS, type Level } from "../../worker/messages/level.ts";
import type { Beside, Compared } from "./slices/comparison.ts";
import type { Captions } from "./slices/presenter.ts";

export interface Presentation {
  readonly present: boolean;
  /** Null: as the reader has chosen. */
  readonly level: Level | null;
  /** Only the beats of the lecture's play list are shown. */
  readonly playList: boolean;
  readonly compared: Compared | null;
  readonly captions: Captions;
}

/** In characters: what fits on two lines of a wall. */
export const MAX_CAPTION_LENGTH = 140;
export const MAX_CAPTIONS = 60;
const MAX_LABEL_LENGTH = 80;

export function readPresentation(hash: string): Presentation {
  const words = new URLSearchParams(/\?.*/s.exec(hash)?.[0]);
  const label = (name: string): string => words.get(name)?.slice(0, MAX_LABEL_LENGTH) || name;
  const beside = readBeside(words.get("beside") ?? "");
  const captions = [...words].flatMap(([name, text]) => {
    const at = /^caption\.(\d[\d.]{0,15})$/.exec(name)?.[1];
    return at === undefined || text === ""
      ? []
      : [[at, text.slice(0, MAX_CAPTION_LENGTH)] as const];
  });
  return {
    present: words.get("present") === "1",
    level: LEVELS.find((level) => level === words.get("level")) ?? null,
    playList: words.get("playlist") === "1",
    compared: beside && { beside, left: label("left"), right: label("right") },
    captions: Object.fromEntries(captions.slice(0, MAX_CAPTIONS)),
  };
}

function readBeside(text: string): Beside | null {
  const [, kind, name = "", value = ""] = /^(\w+):([\w-]+)(?::([^\s;#]+))?$/.exec(text) ?? [];
  if (kind === "run") return { packed: name };
  if (kind === "twin") return { changes: { twin: true } };
  if (kind === "lesson") return { changes: { scenario: name } };
  if (kind === "seed") return { changes: { seed: Number(name) } };
  if (kind === "set") return { changes: { parameters: { [name]: value } } };
  return kind === "rule" ? { changes: { rules: { [name]: value === "on" } } } : null;
}

/** A link to a run or a scene, presented in this way. Another lane can stand beside it only as a packed script. */
export function withPresentation(hash: string, presentation: Partial<Presentation>): string {
  const { present, level, playList, compared, captions = {} } = presentation;
  const words = new URLSearchParams({
    ...(present && { present: "1" }),
    ...(level && { level }),
    ...(playList && { playlist: "1" }),
    ...(compared && { ...compared, beside: formatBeside(compared.beside) }),
  });
  for (const [at, text] of Object.entries(captions)) words.set(`caption.${at}`, text);
  const query = words.toString().replaceAll("%3A", ":");
  return query === "" ? hash : `${hash}${hash.includes("?") ? "&" : "?"}${query}`;
}

function formatBeside(beside: Beside): string {
  if (!("changes" in beside)) return "packed" in beside ? `run:${beside.packed}` : "";
  if (beside.changes.twin) return "twin:1";
  const { scenario, seed, parameters = {}, rules = {} } = beside.changes;
  const [[parameter], [rule]] = [Object.entries(parameters), Object.entries(rules)];
  if (parameter) return `set:${parameter.join(":")}`;
  if (rule) return `rule:${rule[0]}:${rule[1] ? "on" : "off"}`;
  return scenario === undefined ? `seed:${seed}` : `lesson:${scenario}`;
}
