/**
 * The page object for a page that shows this one in a frame.
 *
 * Any page may do so and ask for anything. That is safe: the laboratory has no accounts and no secrets, a message can do
 * no more than a visitor's hand on the same page, what is sent is data that is checked and never run as code, and the
 * answer goes to the one who asked.
 */
import type { PageEvents, PageObject } from "../page-object.ts";
import { readMessage } from "./calls.ts";

/** An embedding page is sent frames this often at most, in wall ms. */
const PACE = 50;

type Send = (message: object) => void;

/** Answers messages from now on, and lets the embedding page know when the laboratory is ready. */
export function answerEmbeddingPage(page: PageObject, embedding: Window): void {
  const subscribed = new Set<keyof PageEvents>();
  window.addEventListener("message", (event: MessageEvent<unknown>) => {
    if (event.source !== embedding) return;
    const message = readMessage(event.data);
    if (!message) return;
    // A sandboxed page has no origin that could be named.
    const target = event.origin === "null" ? "*" : event.origin;
    const send: Send = (message) => embedding.postMessage({ netsplit: 1, ...message }, target);
    const { id } = message;
    const refuse = (error: string): void => send({ id, ok: false, error });
    if (message.type === "wrong") {
      refuse(message.why);
    } else if (message.type === "on") {
      for (const other of message.events) {
        if (!subscribed.has(other)) subscribe(page, other, send);
        subscribed.add(other);
      }
      send({ id, ok: true, value: null });
    } else {
      void page.ready
        .then(() => message.run(page))
        .then((value) => send({ id, ok: true, value: value ?? null }))
        .catch((error: unknown) => refuse(error instanceof Error ? error.message : String(error)));
    }
  });
  // It says only that the laboratory is here, so any page may receive it.
  void page.ready.then(() => embedding.postMessage({ netsplit: 1, event: "ready" }, "*"));
}

function subscribe(page: PageObject, event: keyof PageEvents, send: Send): void {
  const sendValue = (value: unknown): void => send({ event, value });
  if (event === "frame")
    page.on(
      "frame",
      atMostEvery(PACE, () => sendValue(page.state())),
    );
  else page.on(event, sendValue);
}

/** Calls at once, then not again before `ms` wall ms have passed; the last call asked for is always made. */
function atMostEvery(ms: number, call: () => void): () => void {
  let waiting = false;
  let asked = false;
  const pace = (): void => {
    waiting = asked;
    if (!asked) return;
    asked = false;
    call();
    setTimeout(pace, ms);
  };
  return () => {
    asked = true;
    if (!waiting) pace();
  };
}
