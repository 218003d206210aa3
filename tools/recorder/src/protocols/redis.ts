/** Parses RESP, the Redis protocol, as used by replicas and Sentinels. */
import type { Frame, Label, Protocol } from "../messages.ts";

export const [REDIS_PORT, SENTINEL_PORT] = [6379, 26379];

export const resp: Protocol = {
  ports: [REDIS_PORT, SENTINEL_PORT],
  connection(out, back) {
    const commands = [...valuesIn(out)].map(({ words, end }) => ({ ...commandOf(words), end }));
    return { out: commands, back: answers(back, commands) };
  },
};

/**
 * Parses a server's replies, pairing them with `commands` in order. The pairing stops after `PSYNC` or `SUBSCRIBE`,
 * because the server then streams data without being asked.
 */
function* answers(back: Buffer, commands: readonly Label[]): Generator<Frame> {
  let answered = 0;
  let replicating = false;
  for (const { words, end, snapshot } of valuesIn(back)) {
    const command = replicating ? undefined : commands[answered++]?.type;
    // Skip subscriptions. They carry only copies of hello messages, which are already recorded when they're published.
    if (command === "SUBSCRIBE") return;
    if (command === "PSYNC") {
      replicating = true;
      yield { type: words[0]!.split(" ")[0]!, end };
    } else if (snapshot) yield { type: "snapshot", end };
    else if (replicating) yield { ...commandOf(words), end };
    else if (command === "is-master-down" && words[1] !== "*")
      yield { type: "vote", term: Number(words[2]), end };
    else if (command === "is-master-down") yield { type: words[0] === "1" ? "down" : "up", end };
    else yield { type: command === "PING" ? "PONG" : `${command} reply`, end };
  }
}

function commandOf([first = "", ...rest]: readonly string[]): Label {
  const name = first.toUpperCase();
  // A hello message ends with its Sentinel's current configuration epoch.
  if (name === "PUBLISH") return { type: "hello", term: Number(rest[1]!.split(",").at(-1)) };
  if (name === "SENTINEL") return { type: "is-master-down", term: Number(rest[3]) };
  if (name === "SADD") return { type: `SADD ${rest[1]}` };
  if (name === "REPLCONF" && rest[0] === "ACK") return { type: "REPLCONF ACK" };
  if (name === "SLAVEOF" && rest[0] === "NO") return { type: "SLAVEOF NO ONE" };
  return { type: name };
}

/** Parses the complete RESP values in a stream, flattening each one to a list of strings. */
function* valuesIn(bytes: Buffer): Generator<{ words: string[]; end: number; snapshot: boolean }> {
  const text = bytes.toString("latin1");
  let at = 0;
  let snapshot = false;
  /** Parses the next value, or returns null if the stream ends in the middle of it. */
  const value = (): string[] | null => {
    // The master sends bare line feeds as keepalives while a replica waits for its snapshot.
    while (text[at] === "\n") at++;
    const eol = text.indexOf("\r\n", at);
    if (eol < 0) return null;
    const [kind, head] = [text[at], text.slice(at + 1, eol)];
    at = eol + 2;
    if (kind === "*") {
      const parts = Array.from({ length: Math.max(0, Number(head)) }, value);
      return parts.every((part) => part !== null) ? parts.flat() : null;
    }
    if (kind !== "$" || head === "-1") return [head];
    snapshot = head.startsWith("EOF:");
    if (snapshot) {
      const mark = head.slice("EOF:".length);
      const found = text.indexOf(mark, at);
      at = found + mark.length;
      return found < 0 ? null : [];
    }
    const word = text.slice(at, at + Number(head));
    at += Number(head) + 2;
    return at > text.length ? null : [word];
  };
  for (let words; (words = value()); snapshot = false) yield { words, end: at, snapshot };
}
