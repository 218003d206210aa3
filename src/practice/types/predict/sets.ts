/** Asks for the merge of two observed-remove sets (Shapiro et al. 2011, specification 15). */
import { listOf } from "../../../sim/text/plural.ts";
import type { ORSet } from "#sdk";
import type { Random } from "../../random.ts";
import { gradeParts } from "../../generator.ts";
import type { Draft, Grade } from "../../problem.ts";
import { selectionParts } from "../../selection.ts";
import { tagId, tagsOf, type Answer, type SetQuestion, type Tags } from "./question.ts";
import {
  finishMerge,
  gossip,
  PAIR,
  payloadAt,
  playMerge,
  startReplicas,
  update,
} from "./replicas.ts";

const KEY = "cart";
const ITEMS = ["egg", "jam", "milk", "rice", "tea"];

/** Returns a sentence for each tag that says why it's live or not after the merge. */
function tagReasons({ replicas, elements }: SetQuestion): Map<string, string> {
  const reasons = new Map<string, string>();
  for (const { name, states } of elements)
    for (const tag of tagsOf(states)) {
      const removers = replicas.filter((_, i) => states[i]!.removed.includes(tag));
      const raced = replicas.find(
        (_, i) => states[i]!.removed.length > 0 && !states[i]!.live.includes(tag),
      );
      const fate =
        removers.length > 0
          ? `is gone, because ${listOf(removers)} removed it`
          : raced
            ? `survives, because ${raced} removed ${name} without seeing that tag`
            : "survives, because neither replica removed it";
      reasons.set(tagId(name, tag), `Tag ${tag} of ${name} ${fate}.`);
    }
  return reasons;
}

export function drawSet(random: Random): Draft<SetQuestion, Answer> | null {
  const run = startReplicas(KEY);
  const items = random.shuffle(ITEMS).slice(0, 4);
  const [raced, removed, ...others] = items as [string, string, ...string[]];
  for (const item of items.slice(0, 3)) update(run, random.pick(PAIR), `add ${KEY} ${item}`);
  gossip(run, "n1", "n2");
  gossip(run, "n2", "n1");
  // From here on, the replicas don't hear from each other, so this add and remove are concurrent.
  const [adder, remover] = random.shuffle(PAIR) as [string, string];
  update(run, adder, `add ${KEY} ${raced}`);
  update(run, remover, `remove ${KEY} ${raced}`);
  update(run, random.pick(PAIR), `remove ${KEY} ${removed}`);
  for (let left = random.int(2, 4); left > 0; left--)
    update(
      run,
      random.pick(PAIR),
      `${random.pick(["add", "add", "remove"])} ${KEY} ${random.pick(others)}`,
    );

  const tagsAt = (replica: string, item: string): Tags => {
    const entry = (payloadAt(run, replica, KEY) as ORSet).find(({ element }) => element === item);
    const labels = (tags: ORSet[number]["tags"] = []) =>
      tags.map(({ by, counter }) => `${run.nameOf(by)}${counter}`);
    return { live: labels(entry?.tags), removed: labels(entry?.removed) };
  };
  const elements = items
    .toSorted()
    .map((name) => ({ name, states: PAIR.map((replica) => tagsAt(replica, name)) }))
    .filter(({ states }) => tagsOf(states).length > 0);
  // More tags wouldn't fit on a phone.
  if (elements.some(({ states }) => tagsOf(states).length > 3) || !playMerge(run)) return null;
  const question = { form: "or-set", replicas: PAIR.map(run.nameOf), elements } as const;
  const reasons = tagReasons(question);
  const liveTags = (name: string) => tagsAt(PAIR[1], name).live.map((tag) => tagId(name, tag));
  for (const { name, states } of elements) {
    const ids = tagsOf(states).map((tag) => tagId(name, tag));
    run.say(ids.map((id) => reasons.get(id)).join(" "), ids);
    run.wait(400);
  }
  const names = elements.map(({ name }) => name);
  return {
    task: "Merge these two OR-Set states.",
    instructions:
      "Each add gives an element a new tag, such as B2 for B’s second add of that element. A remove turns the tags that its replica has seen into tombstones, which are crossed out. Select every tag that is live after the merge.",
    question,
    solution: { selected: names.flatMap(liveTags), numbers: {} },
    worked: finishMerge(
      run,
      `A tag survives unless either replica has its tombstone, so the concurrent add of ${raced} wins over the remove. The merged set contains ${listOf(names.filter((name) => liveTags(name).length > 0))}.`,
    ),
  };
}

export function gradeSet(question: SetQuestion, solution: Answer, answer: Answer): Grade {
  const reasons = tagReasons(question);
  return gradeParts(
    selectionParts(answer.selected, solution.selected, (id) => reasons.get(id)!),
    "A remove deletes only the tags that it has seen, so a concurrent add wins.",
  );
}
