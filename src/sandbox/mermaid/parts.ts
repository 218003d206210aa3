/** Decides which boxes make up each component, and which groups are regions. */
import { isKind } from "../design/kinds.ts";
import { classify, refuseProcess, type Guess } from "./classify.ts";
import { inContext } from "./context.ts";
import { groupsAround, type Box, type Diagram, type Named } from "./diagram.ts";
import { linksOf, type Guesses, type Link } from "./links.ts";
import { mergesOf, type Merge } from "./merge.ts";
import { CORRECTED, type Corrections } from "./review.ts";
import type { Role } from "./roles.ts";

export interface Parts {
  /** The role of every box. A box that is merged into another has that box's guess. */
  readonly guesses: Guesses;
  readonly merges: ReadonlyMap<string, Merge>;
  readonly links: readonly Link[];
  readonly regions: readonly Named[];
}

/** The start of the answer that makes a box part of another. The other box's ID follows. */
export const PART_OF = "part of ";

const REGION =
  /\b(?:region|data ?cent(?:er|re)|dc ?\d|(?:us|eu|ap|sa|ca|me|af)[- _](?:north|south|east|west|central)\w*|(?:east|west|central) ?us|usa?|eu|uk|apac|emea|europe|asia|america|australia|virginia|oregon|ireland|frankfurt|london|tokyo|singapore|sydney|mumbai)\b/i;
const ZONE = /\bzone\b|\baz\b|-\d[a-f]\b|multi.region/i;

/** @throws DiagramError if the diagram shows a process, or a box states an unknown kind. */
export function partsOf(diagram: Diagram, corrections: Corrections): Parts {
  const { boxes, groups } = diagram;
  const first = new Map(boxes.map((box) => [box.id, classify(diagram, box)]));
  refuseProcess(diagram, first);
  // One revision can lead to another, as when boxes turn out to be the queues behind a topic.
  const second = inContext(first, linksOf(diagram, first));
  const guessed = inContext(second, linksOf(diagram, second));
  const regions = groups.filter((group) => {
    const answer = corrections.get(`group ${group.id}`);
    return answer === undefined ? looksLikeRegion(group) : answer === "region";
  });
  const regionOf = (box: Box) => regionAround(diagram, regions, box)?.id;

  // Merges are guessed before any corrections, so that a component's copies follow when its kind is corrected.
  const merges = mergesOf(boxes, guessed, linksOf(diagram, guessed), regionOf);
  const own = new Map(guessed);
  const headOf = (id: string): string => (merges.has(id) ? headOf(merges.get(id)!.head) : id);
  const answers = boxes.flatMap(({ id }) => {
    const answer = corrections.get(`box ${id}`);
    return answer === undefined ? [] : { id, answer };
  });
  for (const { id } of answers) merges.delete(id);
  for (const { id, answer } of answers) {
    const head = answer.slice(PART_OF.length);
    if (isRole(answer)) own.set(id, { role: answer, reason: CORRECTED, certainty: "given" });
    else if (own.has(head) && headOf(head) !== id) merges.set(id, { head, reason: CORRECTED });
  }
  for (const [id, { head }] of merges)
    if (own.get(headOf(head))!.role === "none") merges.delete(id);
  const guesses = new Map<string, Guess>(boxes.map(({ id }) => [id, own.get(headOf(id))!]));
  return {
    guesses,
    merges: new Map([...merges].map(([id, { reason }]) => [id, { head: headOf(id), reason }])),
    links: linksOf(diagram, guesses),
    regions,
  };
}

/** Returns the innermost region that a box is drawn in. */
export function regionAround(
  diagram: Diagram,
  regions: readonly Named[],
  box: Box,
): Named | undefined {
  return groupsAround(diagram, box).find((group) => regions.includes(group));
}

function looksLikeRegion({ title, settings }: Named): boolean {
  return settings.get("kind") === "region" || (REGION.test(title) && !ZONE.test(title));
}

function isRole(word: string): word is Role {
  return word === "none" || (isKind(word) && word !== "region");
}
