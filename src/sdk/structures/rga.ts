/**
 * A Replicated Growable Array for collaborative text editing (Roh et al. 2011; Shapiro et al. 2011, specification
 * 19). Each character has a unique ID and records the character that it was inserted after. Among characters inserted
 * after the same one, the newest comes first. A new ID is higher than any that its writer has seen, so consecutively
 * typed characters stay together.
 *
 * Deleted characters remain as tombstones, because concurrent inserts may still refer to them.
 */
import type { ReplicatedType } from "./replicated-type.ts";
import { compareTags, type Tag } from "./siblings.ts";

interface Letter {
  readonly id: Tag;
  /** The ID of the character that this one was inserted after, or null for the start of the text. */
  readonly after: Tag | null;
  readonly text: string;
  readonly deleted: boolean;
}

/** The characters in document order, including tombstones. */
export type RGA = readonly Letter[];

export type TextUpdate =
  /** Inserts a character at the zero-based position `place`. A position past the end appends it. */
  | { readonly f: "insert"; readonly text: string; readonly place: number }
  /** Deletes the character at the one-based position `place`. */
  | { readonly f: "delete"; readonly place: number };

export type TextOperation =
  | { readonly f: "insert"; readonly id: Tag; readonly after: Tag | null; readonly text: string }
  | { readonly f: "delete"; readonly id: Tag };

/** Returns the visible text. */
export function rgaText(rga: RGA): string {
  return visibleCharacters(rga)
    .map(({ text }) => text)
    .join("");
}

/** The RGA CRDT. Deleting a character that doesn't exist is rejected. */
export const rga: ReplicatedType<RGA, TextUpdate, TextOperation> = {
  initial: [],
  prepare(text, update, by) {
    const shown = visibleCharacters(text);
    const at = shown[Math.min(update.place, shown.length) - 1];
    if (update.f === "insert") {
      const counter = Math.max(0, ...text.map(({ id }) => id.counter)) + 1;
      return { f: "insert", id: { counter, by }, after: at?.id ?? null, text: update.text };
    }
    return at === undefined || update.place > shown.length ? null : { f: "delete", id: at.id };
  },
  effect(text, operation) {
    const index = indexOfId(text, operation.id);
    if (operation.f === "insert") {
      const { id, after, text: letter } = operation;
      return index < 0 ? put(text, { id, after, text: letter, deleted: false }) : text;
    }
    const gone = text[index];
    return gone === undefined || gone.deleted ? text : text.with(index, { ...gone, deleted: true });
  },
  // Merge the characters of `b` from left to right. Each character refers to an earlier one (`after`), which must be
  // merged first.
  merge: (a, b) =>
    b.reduce((text, letter) => {
      const index = indexOfId(text, letter.id);
      const mine = text[index];
      if (mine === undefined) return put(text, letter);
      return letter.deleted && !mine.deleted ? text.with(index, letter) : text;
    }, a),
};

/** Returns the characters that haven't been deleted. */
export function visibleCharacters(text: RGA): RGA {
  return text.filter(({ deleted }) => !deleted);
}

function indexOfId(text: RGA, id: Tag): number {
  return text.findIndex((letter) => compareTags(letter.id, id) === 0);
}

/**
 * Inserts `letter` after the character whose ID is `letter.after`. It first skips past any characters there that have a
 * higher ID, so all replicas put concurrent inserts in the same order.
 */
function put(text: RGA, letter: Letter): RGA {
  let index = letter.after === null ? 0 : indexOfId(text, letter.after) + 1;
  while (index < text.length && compareTags(text[index]!.id, letter.id) > 0) index++;
  return text.toSpliced(index, 0, letter);
}
