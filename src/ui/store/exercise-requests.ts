/** Lists the client requests that an exercise offers as buttons. */
import type { Playing } from "./exercise-player.ts";
import { capitalized } from "./rejection.ts";
import { clientLine, clientRequests } from "./scripts.ts";

/** With more requests than this for each client, a form is easier to use than buttons. */
const MAX_REQUESTS = 8;

export interface OfferedRequest {
  readonly client: string;
  /** The button's text, such as “Write x Oslo via n1.” */
  readonly label: string;
  readonly line: string;
}

/**
 * Returns every request that the learner can send, for each client. The values are those of the solution
 * and of the hints' wrong attempts. Returns null if the exercise needs a form, because there are too many requests or
 * because the learner has to work out a number.
 */
export function requestsOf(playing: Playing): readonly OfferedRequest[] | null {
  const { exercise, manifest, cast } = playing;
  const { tools, solution, hints, title } = exercise;
  const operations = manifest.operations.filter(
    ({ f }) => tools.includes("client") || tools.includes(`client ${f}`),
  );
  const isNode = (value: string): boolean => manifest.nodes.some(({ id }) => id === value);
  const solving = clientRequests(solution, operations);
  const known = [
    ...solving,
    ...clientRequests(
      hints.flatMap(({ tries }) => tries.flat()),
      operations,
    ),
  ];
  if (solving.some(({ value }) => /\d/.test(value) && !title.includes(value) && !isNode(value)))
    return null;
  const shown = manifest.nodes.filter(({ id }) => cast.includes(id));
  const allKeys = sorted([...manifest.keys, ...solving.map(({ key }) => key)]);
  // If the task names the keys, the others would only be in the way.
  const taskWords = title.split(/[^\w$-]+/);
  const isNamed = (key: string): boolean => taskWords.includes(key);
  const useful =
    solving.every(({ key }) => key === "" || isNamed(key)) && allKeys.some(isNamed)
      ? allKeys.filter(isNamed)
      : allKeys;
  const servers = solving.some(({ via }) => via !== null)
    ? shown.filter(({ kind }) => kind !== "client").map(({ id }) => id)
    : [null];
  const choices = operations.flatMap((operation) => {
    const keys = operation.arguments.includes("key") ? useful : [""];
    const values = operation.arguments.includes("value")
      ? sorted(known.filter(({ f }) => f === operation.f).map(({ value }) => value))
      : [""];
    return keys.flatMap((key) =>
      values.flatMap((value) => servers.map((via) => ({ operation, key, value, via }))),
    );
  });
  if (choices.length > MAX_REQUESTS) return null;
  return clientsOf(playing).flatMap((client) =>
    choices.map(({ operation, key, value, via }) => {
      const subject = [allKeys.length > 1 ? key : "", value]
        .filter((word) => word !== "")
        .join(": ");
      const words = [capitalized(operation.label), subject, via === null ? "" : `via ${via}`];
      return {
        client,
        label: words.filter((word) => word !== "").join(" "),
        line: clientLine({ client, f: operation.f, key, value, via }, operation),
      };
    }),
  );
}

/** Returns the clients that the learner can use: those on the canvas, and any other that the solution needs. */
export function clientsOf({ exercise, manifest, cast }: Playing): readonly string[] {
  const needed = clientRequests(exercise.solution, manifest.operations).map(({ client }) => client);
  return manifest.nodes
    .filter(({ id, kind }) => kind === "client" && (cast.includes(id) || needed.includes(id)))
    .map(({ id }) => id);
}

function sorted(words: readonly string[]): string[] {
  return [...new Set(words)].filter((word) => word !== "").toSorted();
}
