import type { Album } from "../../../../protocols/fenced-failover/pictures.ts";
import type { Traveler } from "../../kit/index.ts";

/** Returns a client's latest upload. A server that is deciding knows only about an unanswered one that has reached it. */
export function visibleUpload(
  uploads: Album["uploads"],
  client: string,
  messages: readonly Pick<Traveler, "from" | "to" | "label" | "fate">[],
  deciding: string | null,
): Album["uploads"][string] | undefined {
  const upload = uploads[client];
  if (deciding === null) return upload;
  const isKnown =
    upload?.outcome === null &&
    messages.some(
      ({ from, to, label, fate }) =>
        from === client && to === deciding && fate === "arrived" && label.endsWith(upload.photo),
    );
  return isKnown ? upload : undefined;
}
