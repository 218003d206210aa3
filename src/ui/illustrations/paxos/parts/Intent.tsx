/** What a proposer is doing, in its own words. */
import type { Proposer } from "../../../../protocols/paxos/factory.ts";
import { Bubble, hueOf } from "../../kit/index.ts";

/** Draws a speech bubble above the origin, with the proposer's phase or the value that it adopted. */
export function Intent({ proposer: { state, wants, proposal } }: { readonly proposer: Proposer }) {
  if (state === "backingOff") return <Bubble text={"I’ll wait\na moment."} />;
  if (state === "preparing") return <Bubble text={"Phase 1:\nAny value yet?"} hue="orange" />;
  if (proposal === null || (state !== "accepting" && state !== "done")) return null;
  if (proposal !== wants)
    return <Bubble text={`I wanted ${wants},\nbut I adopt\n${proposal}.`} hue={hueOf(proposal)} />;
  return (
    state === "accepting" && <Bubble text={`Phase 2:\nAccept ${proposal}!`} hue={hueOf(proposal)} />
  );
}
