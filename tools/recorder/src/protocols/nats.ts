/** Parses the route protocol between NATS servers: lines of text, some followed by a payload. */
import type { Frame, Protocol } from "../messages.ts";

export const ROUTE_PORT = 6222;

export const routes: Protocol = {
  ports: [ROUTE_PORT],
  connection: (out, back) => ({ out: frames(out), back: frames(back) }),
};

function* frames(bytes: Buffer): Generator<Frame> {
  for (let at = 0, eol; (eol = bytes.indexOf("\r\n", at)) >= 0;) {
    const [verb = "", account, ...rest] = bytes.toString("latin1", at, eol).split(" ");
    at = eol + 2;
    if (verb !== "RMSG" && verb !== "HMSG") {
      yield { type: verb, end: at };
      continue;
    }
    const payload = bytes.toString("latin1", at, at + Number(rest.at(-1)));
    at += Number(rest.at(-1)) + 2;
    // `$G` is the default client account. The servers send their own statistics under a different one.
    const type = account === "$G" ? `${verb} ${payload}` : `${verb} (system)`;
    if (at <= bytes.length) yield { type, end: at };
  }
}
