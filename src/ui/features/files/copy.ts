/**
 * Copies text to the clipboard and returns a message for the user: `done`, the result of `blocked`, or the error that `text`
 * rejected with. Safari only allows a write that starts during the click, so call this before any `await` and pass a promise if
 * the text isn't ready.
 */
export async function copyText(
  text: string | Promise<string>,
  done: string,
  blocked = (_text: string) =>
    "Your browser blocked copying. Select the text and copy it yourself.",
): Promise<string> {
  try {
    if (typeof text === "string") await navigator.clipboard.writeText(text);
    else {
      const blob = text.then((ready) => new Blob([ready], { type: "text/plain" }));
      await Promise.all([blob, write(blob)]);
    }
    return done;
  } catch {
    return Promise.resolve(text).then(blocked, (error: Error) => error.message);
  }
}

async function write(blob: Promise<Blob>): Promise<void> {
  await navigator.clipboard.write([new ClipboardItem({ "text/plain": blob })]);
}

/** Returns the full URL for one of the app's hashes. */
export function urlOf(hash: string): string {
  return location.href.replace(/#.*$/, "") + hash;
}

/** Copies a link that isn't shown anywhere else, so the message includes the link if copying is blocked. */
export function copyLinkText(hash: Promise<string>, done: string): Promise<string> {
  return copyText(
    hash.then(urlOf),
    done,
    (url) => `Your browser blocked copying. The link: ${url}`,
  );
}
