/** Parses etcd's peer transport (`rafthttp`), which sends Raft messages as protocol buffers in HTTP bodies. */
import type { Frame, Label, Protocol } from "../messages.ts";

/** `MessageType` of raft.proto, without the prefix “Msg”. */
const TYPES = `Hup Beat Prop App AppResp Vote VoteResp Snap Heartbeat HeartbeatResp Unreachable
  SnapStatus CheckQuorum TransferLeader TimeoutNow ReadIndex ReadIndexResp PreVote
  PreVoteResp`.split(/\s+/);

/** Field numbers of `Message` in raft.proto. */
const [TYPE, TO, TERM, ENTRIES, REJECT] = [1, 2, 4, 7, 10];

export const PEER_PORT = 2380;

/**
 * The parser for traffic between etcd members. Each member opens two long-lived HTTP streams to receive a peer's
 * messages. Until they're open, the peer sends each message as a POST request.
 */
export const rafthttp: Protocol = {
  ports: [PEER_PORT],
  connection: (out, back) => ({ out: posted(out), back: streamed(out, back) }),
};

function* posted(requests: Buffer): Generator<Frame> {
  const heads = /POST \/raft HTTP[^]*?Content-Length: (\d+)[^]*?\r\n\r\n/g;
  for (const head of requests.toString("latin1").matchAll(heads)) {
    const start = head.index + head[0].length;
    const end = start + Number(head[1]);
    const label = end <= requests.length && labelOf(requests.subarray(start, end));
    if (label) yield { ...label, end };
  }
}

function* streamed(requests: Buffer, response: Buffer): Generator<Frame> {
  const kind = /GET \/raft\/stream\/(message|msgapp)\//.exec(requests.toString("latin1"))?.[1];
  const head = /Transfer-Encoding: chunked[^]*?\r\n\r\n/.exec(response.toString("latin1"));
  if (!kind || !head) return;
  const { body, offsets } = unchunked(response, head.index + head[0].length);
  let at = 0;
  /** Consumes the next n bytes. @throws RangeError if the capture ends first. */
  const take = (n: number) => {
    if (at + n > body.length) throw new RangeError();
    return body.subarray(at, (at += n));
  };
  const number = () => Number(take(8).readBigUInt64BE());
  let last: Label | null = null;
  try {
    while (at < body.length) {
      // In the `msgapp` stream, each record starts with a type byte: 0 for a keepalive, 1 for more entries that
      // continue the previous message, or 2 for a complete message.
      const form = kind === "message" ? 2 : take(1)[0];
      if (form === 0) continue;
      if (form === 1) {
        const entries = number();
        for (let i = 0; i < entries; i++) take(number());
        number();
        last = { ...last!, type: entries > 0 ? `App ${entries}` : "App" };
      } else last = labelOf(take(number()));
      if (last) yield { ...last, end: offsets[at - 1]! + 1 };
    }
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
}

/** Decodes a chunked HTTP body and returns it with each byte's offset in the response. */
function unchunked(response: Buffer, start: number): { body: Buffer; offsets: number[] } {
  const offsets: number[] = [];
  for (let at = start, eol; (eol = response.indexOf("\r\n", at)) > 0;) {
    const size = parseInt(response.toString("latin1", at, eol), 16);
    if (!size) break;
    for (at = eol + 2; at < Math.min(eol + 2 + size, response.length); at++) offsets.push(at);
    at += 2;
  }
  return { body: Buffer.from(offsets.map((at) => response[at]!)), offsets };
}

/** Decodes a Raft message's type and term. Returns null for a keepalive, which has no recipient. */
function labelOf(message: Buffer): Label | null {
  let at = 0;
  const varint = () => {
    let value = 0;
    for (let scale = 1; ; scale *= 128) {
      const byte = message.readUInt8(at++);
      value += (byte & 127) * scale;
      if (byte < 128) return value;
    }
  };
  const fields = new Map<number, number>();
  let entries = 0;
  while (at < message.length) {
    const [tag, value] = [varint(), varint()];
    if (tag % 8 === 2) at += value;
    else fields.set(tag >> 3, value);
    if (tag >> 3 === ENTRIES) entries++;
  }
  if (!fields.get(TO)) return null;
  const name = TYPES[fields.get(TYPE)!]!;
  const count = entries > 0 && (name === "App" || name === "Prop") ? ` ${entries}` : "";
  const term = fields.get(TERM);
  return { type: name + count + (fields.get(REJECT) ? " reject" : ""), ...(term && { term }) };
}
