import { challengeById } from "../../../../sandbox/content/challenges.ts";
import type { Challenge } from "../../../../sandbox/content/challenges/challenge.ts";
import {
  fixedSettings,
  fixedWireSettings,
  FIXED_NETWORK,
} from "../../../../sandbox/content/challenges/rules.ts";
import { componentNamed } from "../../../../sandbox/design/design.ts";
import type { Values } from "../../../../sandbox/design/settings.ts";
import { usePage } from "../../../components/lab-context.ts";

/** Returns the open challenge, or undefined if the design isn't an attempt at one. */
export function useChallenge(): Challenge | undefined {
  return usePage(({ designSource: source }) =>
    source?.type === "challenge" ? challengeById(source.id) : undefined,
  );
}

/** Returns the values that the open challenge imposes on a part, such as `api`, `api>db`, or `network`. */
export function useFixedSettings(owner: string): Values {
  const challenge = useChallenge();
  const design = usePage((page) => page.manifest?.design);
  if (!challenge || !design) return {};
  const component = componentNamed(design, owner);
  if (component) return fixedSettings(challenge, component);
  const wire = design.wires.find(({ from, to }) => `${from}>${to}` === owner);
  return wire ? fixedWireSettings(design, wire) : FIXED_NETWORK;
}
