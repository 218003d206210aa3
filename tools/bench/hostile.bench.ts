/**
 * 13,000 damaged inputs, the same in every run: scripts, links, files, histories, recordings, other programs' traces, and messages from other windows. Each must be
 * taken, or refused in a sentence. A crash is any other error, a protocol's program that throws included. Goal: none, and no hang.
 */
import { readdirSync, readFileSync } from "node:fs";
import { readMessage } from "../../src/ui/app/messages/calls.ts";
import { readHistory } from "../../src/checker/formats/read-history.ts";
import { HistoryError } from "../../src/checker/history-error.ts";
import { between, drawAgain, pick } from "../../src/sim/random.ts";
import { MAX_TIME } from "../../src/sim/time.ts";
import { EXAMPLES } from "../../src/ui/features/checker/check/examples.ts";
import { readHistoryOrRecording } from "../../src/recordings/history.ts";
import { recordingText, SMALL } from "../../src/recordings/testing/small.ts";
import { placeOf, readAddress } from "../../src/ui/store/routes.ts";
import { FileError, scriptIn } from "../../src/ui/store/files.ts";
import { LinkError, pack, unpack } from "../../src/ui/store/link.ts";
import { readPresentation } from "../../src/ui/store/presentation.ts";
import {
  formatProgress,
  ProgressFileError,
  readProgress,
} from "../../src/ui/store/progress-file.ts";
import type { Request } from "../../src/worker/messages/index.ts";
import { Host } from "../../src/worker/host.ts";
import { loadScenario, scenarioIds } from "../../src/worker/scenarios.ts";

/** An input that keeps its thread for longer hangs, in wall ms. */
const HANGS = 5_000;
/** A run is stopped after so many times 64 steps, as a reader would stop it. */
const SLICE = 8;
const REFUSALS = [FileError, HistoryError, LinkError, ProgressFileError];
const WORDS = [
  ..."0 -1 1e999 NaN 0s 1us 86400s 100% __proto__ constructor toString null nil all n1 c1".split(
    " ",
  ),
  ...[
    "",
    "\0",
    "\uD800",
    "\n",
    '"',
    "|",
    ";",
    "{",
    "<b>",
    "9".repeat(40),
    "x".repeat(5_000),
    "[".repeat(20_000),
  ],
];
const VALUES: readonly unknown[] = [...WORDS, 1, -1, NaN, 1e300, 7n, null, {}, [[]]];
const SCRIPTS = scenarioIds.flatMap((id) => {
  const folder = `src/lessons/${id}/runs`;
  return readdirSync(folder).map((run) =>
    readFileSync(`${folder}/${run}`, "utf8").replaceAll(/^#.*\n/gm, ""),
  );
});

let draws = 0;
const random = (): number => drawAgain(2026, draws++);
const any = <T>(items: readonly T[]): T => pick(random(), items);

/** A text with a word or two replaced, and now and then cut short. */
function damaged(text: string): string {
  const parts = text.split(/([\s&=?,:]+)/);
  const words = parts.filter((_, i) => i % 2 === 0);
  for (let left = any([1, 1, 2]); left > 0; left--)
    parts[2 * between(random(), 0, words.length - 1)] = any(any([WORDS, words]));
  return parts
    .join("")
    .slice(0, any([Infinity, Infinity, Infinity, between(random(), 0, text.length)]));
}

function slice(): () => boolean {
  let asked = 0;
  return () => ++asked > SLICE;
}
const host = new Host({ ids: scenarioIds, load: loadScenario }, slice, async () => false);

/** Answers whether the worker took it. */
async function ask(request: Request): Promise<boolean> {
  const reply = await host.answer(request);
  if (reply.type === "refused" && reply.why.startsWith("the simulation failed"))
    throw new Error(reply.why);
  const thrown = "frame" in reply && reply.frame.rows?.added.find(({ type }) => type === "error");
  if (thrown) throw new Error(thrown.expert);
  return reply.type !== "refused";
}

/** @param take answers whether the input was taken, or throws its refusal. */
async function attack<T>(
  name: string,
  count: number,
  make: () => T | Promise<T>,
  take: (input: T) => unknown,
): Promise<void> {
  let [taken, crashes, hangs] = [0, 0, 0];
  for (let i = 0; i < count; i++) {
    const input = await make();
    const start = performance.now();
    try {
      if (await take(input)) taken++;
    } catch (error) {
      if (!REFUSALS.some((kind) => error instanceof kind)) {
        crashes++;
        console.log(
          String(error).slice(0, 200),
          typeof input === "string" ? JSON.stringify(input.slice(0, 500)) : input,
        );
      }
    }
    if (performance.now() - start > HANGS) hangs++;
  }
  console.log(`  ${count} ${name}: ${taken} taken, ${crashes} crashes, ${hangs} hangs`);
  if (crashes + hangs > 0) process.exitCode = 1;
}

await attack(
  "clients' requests",
  1_500,
  () =>
    any(SCRIPTS.filter((script) => script.includes(" client "))).replaceAll(
      /(?<= client \S+ \S+ )(?!via)\S+.*/g,
      damaged,
    ),
  (script) => ask({ type: "open", script }),
);
await attack(
  "scripts",
  2_500,
  () => damaged(any(SCRIPTS)),
  (script) => ask({ type: "open", script }),
);
await attack(
  "links",
  1_500,
  async () =>
    damaged(
      `#/cap?run=${await pack(any(SCRIPTS))}&present=1&beside=${any(["set:mode:AP", "seed:2", "lesson:cap", "rule:pre-vote:off"])}&caption.1=x`,
    ),
  async (hash) => {
    const address = readAddress(hash);
    const beside = readPresentation(hash).compared?.beside;
    if (placeOf(address).type !== "lesson" || address.run === null) return false;
    return ask({
      type: "open",
      script: await unpack(address.run),
      ...(beside && "changes" in beside && beside),
    });
  },
);
await attack(
  "trace files",
  1_000,
  () => damaged(JSON.stringify({ netsplit: "trace", version: 1, script: any(SCRIPTS) })),
  async (text) => ask({ type: "open", script: (await scriptIn(new Blob([text]))).script }),
);
await attack(
  "progress files",
  500,
  () => damaged(formatProgress([{ lesson: "cap", what: "turn", id: "1", stars: 2 }])),
  readProgress,
);
await attack(
  "histories",
  2_000,
  () => damaged(any(EXAMPLES).text),
  (text) => readHistory(text),
);
await attack(
  "messages",
  1_000,
  () => ({
    netsplit: any([1, 1, any(VALUES)]),
    id: any(VALUES),
    call: any(["do", "seek", "open", "step", "on", any(VALUES)]),
    args: any([[any(VALUES)], any(VALUES)]),
  }),
  (message) => readMessage(message)?.type === "call",
);

/** A file is dropped on the page, and played to its end. */
async function drop(text: string): Promise<boolean> {
  const { script } = await scriptIn(new Blob([text]));
  return (await ask({ type: "open", script })) && ask({ type: "seek", to: MAX_TIME });
}

const RECORDING = recordingText(SMALL, {
  model: "register",
  initial: 0,
  roles: { boss: "leader" },
});
await attack("recordings", 1_500, () => damaged(RECORDING), drop);
await attack("recordings as histories", 500, () => damaged(RECORDING), readHistoryOrRecording);
await ask({ type: "open", script: "scenario vector-clocks\nuntil 3s" });
const exported = await host.answer({ type: "export", as: "shiviz" });
await attack(
  "ShiViz logs",
  500,
  () => damaged(exported.type === "export" ? exported.text : ""),
  drop,
);
const SPANS = readFileSync("src/recordings/testing/otlp-spans.jsonl", "utf8");
await attack("OpenTelemetry spans", 500, () => damaged(SPANS), drop);

const many = <T>(count: number, each: (i: number) => T): T[] =>
  Array.from({ length: count }, (_, i) => each(i));
const NODES = many(40, (i) => `n${i}`);
const LARGEST = [
  recordingText(
    many(19_999, (i) => [i, NODES[i % 40], NODES[(i + 1) % 40], 8e10, i]),
    { nodes: NODES, clients: {} },
  ),
  recordingText(many(19_999, (i) => ({ time: i, kind: "mode", node: "n1", mode: `m${i}` }))),
  recordingText(
    many(19_999, (i) => ({
      time: i,
      kind: "operation",
      client: "c1",
      f: "add",
      key: `k${i}`,
      took: 1e6,
      outcome: "ok",
    })),
    { initial: 0 },
  ),
  recordingText(
    many(1_000, (i) => ({ time: i, kind: "intervention", what: `cut n${i % 39}-n39` })),
    { nodes: NODES, clients: {} },
  ),
  many(
    9_000,
    (i) =>
      `n${i % 40} ${JSON.stringify(Object.fromEntries(many(Math.min(40, i + 1), (k) => [NODES[(i - k) % 40], 1 + Math.floor((i - k) / 40)])))}`,
  ).join("\n"),
  `${'{"'.repeat(4_999)}\n`.repeat(490),
  `{ ${" ".repeat(4_000_000)}`,
];
await attack("files at the limits", LARGEST.length, () => LARGEST.pop()!, drop);
