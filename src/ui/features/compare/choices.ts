import type { Compared } from "../../store/slices/comparison.ts";
import type { LessonMeta } from "../../../lessons/catalog/lesson-meta.ts";
import type { BranchFrame } from "../../../worker/messages/frame.ts";
import type { Manifest } from "../../../worker/messages/manifest.ts";

/** The comparison runs that the user can choose from. */
export interface Choices {
  /**
   * The runs that differ from the current run in one setting. There is one group for each parameter, and one group for
   * turning protocol rules on or off.
   */
  readonly settings: readonly { readonly label: string; readonly choices: readonly Compared[] }[];
  readonly branches: readonly Compared[];
  readonly lessons: readonly Compared[];
}

/** Returns every comparison available for a run with the given settings. */
export function comparisonChoices(
  manifest: Manifest,
  settings: {
    readonly parameters: Readonly<Record<string, string>>;
    readonly rules: Readonly<Record<string, boolean>>;
  },
  branches: readonly BranchFrame[],
  lessons: readonly LessonMeta[],
): Choices {
  const parameters = manifest.parameters.map(({ id, label, values }) => {
    const now = settings.parameters[id] ?? values[0]?.value;
    const left = values.find((value) => value.value === now)?.label ?? now ?? "";
    return {
      label,
      choices: values
        .filter(({ value }) => value !== now)
        .map((other) => ({
          beside: { changes: { parameters: { [id]: other.value } } },
          left: qualifiedLabel(label, left),
          right: qualifiedLabel(label, other.label),
        })),
    };
  });
  const rules = manifest.rules.map(({ id, label }): Compared => {
    const on = settings.rules[id] ?? true;
    const word = (rule: boolean): string => (rule ? `with ${label}` : `without ${label}`);
    return {
      beside: { changes: { rules: { [id]: !on } } },
      left: word(on),
      right: word(!on),
    };
  });
  return {
    settings: [...parameters, { label: "Protocol rules", choices: rules }].filter(
      (group) => group.choices.length > 0,
    ),
    branches: branches
      .filter((branch) => !branch.current)
      .map((branch) => ({
        beside: { branch: branch.id },
        left: "this branch",
        right: branch.label,
      })),
    lessons: lessons
      .filter((lesson) => lesson.id !== manifest.scenario)
      .map((lesson) => ({
        beside: { changes: { scenario: lesson.id } },
        left: lessons.find((lesson) => lesson.id === manifest.scenario)?.title ?? manifest.scenario,
        right: lesson.title,
      })),
  };
}

/** Returns `parameter: value`, or just the value if it's an acronym. `CP` is clear by itself, but `5 s` isn't. */
function qualifiedLabel(parameter: string, value: string): string {
  return /^[A-Z]{2}/.test(value) ? value : `${parameter}: ${value}`;
}
