/** A close-up of a Byzantine replica's latest false claim, and of the signatures that give it away. */
import {
  defineChecks,
  formatValue,
  ruleOn,
  valueColor,
  type Card,
  type Illustration,
  type Message,
  type NodeId,
  type World,
} from "#sdk";
import { banksIn, type Bank } from "./banks.ts";
import {
  assignmentText,
  checkpointText,
  digestOf,
  nameOf,
  sign,
  stateDigest,
  type PbftMessage,
  type Signatures,
} from "./messages.ts";
import { replicas } from "./selectors.ts";
import { SIGNED } from "./state.ts";
import type { logEvents } from "./text.ts";

interface Forgery {
  readonly from: NodeId;
  /** The kind of document, such as a certificate. */
  readonly kind: string;
  readonly place: string;
  /** The other nodes whose signatures it has, although they never signed this text. */
  readonly victims: readonly NodeId[];
}

/** Returns the first claim in a message that its signatures don't cover, or null if there is none. */
function forgeryIn(from: NodeId, sent: Message): Forgery | null {
  const check = (kind: string, place: string, text: string, signatures: Signatures) => {
    const victims = Object.keys(signatures).filter(
      (id) => id !== from && signatures[id] !== sign(id, text),
    );
    return victims.length > 0 ? { from, kind, place, victims } : null;
  };
  const message = sent as PbftMessage;
  if (message.type === "PrePrepare" && message.request) {
    const [{ client, signature }, digest] = [message.request, digestOf(message.request)];
    return check("order", nameOf(digest), digest, { [client]: signature });
  }
  if (message.type === "State") {
    const { seq, service, signatures } = message.stable;
    return check(
      "state",
      formatValue(service.value),
      checkpointText(seq, stateDigest(service)),
      signatures,
    );
  }
  if (message.type !== "ViewChange") return null;
  return (
    message.prepared
      .toSorted((a, b) => a.seq - b.seq)
      .map(({ view, seq, request, signatures }) =>
        check(
          "certificate",
          nameOf(digestOf(request)),
          assignmentText(view, seq, digestOf(request)),
          signatures,
        ),
      )
      .find((found) => found !== null) ?? null
  );
}

/** Returns the cards of the last replica's stable checkpoint, whose signatures it has checked, or none if it has none. */
function acceptedState(world: World): Card[] {
  const { stable } = replicas.contextOrDisk(replicas.all(world).at(-1)!);
  if (!stable || stable.seq === 0) return [];
  const value = formatValue(stable.service.value);
  const signers = Object.keys(stable.signatures).toSorted();
  return [
    { emblem: "scroll", value, epoch: valueColor(value), severity: "good", stamp: "accepted" },
    {
      link: { sign: "=" },
      tokens: signers.map((text) => ({ text, severity: "good" })),
      stamp: "signed it",
    },
  ];
}

const tracker = defineChecks().defineMetric<Forgery | null>({
  id: "forgery",
  start: () => null,
  on: {
    deliver: (last, { peer, data }, world) =>
      (world.node(peer!).traitor === null ? null : forgeryIn(peer!, data.message)) ?? last,
  },
  read: () => [],
  figure(received, world) {
    const onItsWay = world.packets
      .values()
      .filter(({ from }) => world.nodes[from]!.traitor !== null)
      .map(({ from, message }) => forgeryIn(world.nodes[from]!.spec.id, message))
      .find((found) => found !== null);
    const claim = received ?? onItsWay;
    const title = "Did they really sign that?";
    if (!claim)
      return {
        type: "cards",
        title,
        rows: [{ cards: [{ emblem: "scroll", state: "open", stamp: "nothing forged" }] }],
      };
    const isChecked = ruleOn(world.settings, SIGNED);
    const verdict: Card = !received
      ? {}
      : isChecked
        ? { link: { sign: "≠" }, stamp: "never signed it" }
        : { state: "idle", stamp: "not required" };
    const cards: Card[] = [
      {
        title: `${claim.from}’s ${claim.kind}`,
        emblem: "scroll",
        value: claim.place,
        epoch: valueColor(claim.place),
        ...(received &&
          (isChecked
            ? { state: "gone", severity: "bad", stamp: "rejected" }
            : { severity: "bad", stamp: "believed" })),
      },
      {
        title: "Signatures",
        emblem: "fountain-pen",
        link: { sign: "+" },
        tokens: (isChecked ? claim.victims : ["none"]).map((text) => ({
          text,
          ...(received && isChecked && { severity: "bad" }),
        })),
        ...verdict,
      },
    ];
    const genuine = isChecked && claim.kind === "state" ? acceptedState(world) : [];
    const rows = genuine.length > 0 ? [{ cards }, { cards: genuine }] : [{ cards }];
    return { type: "cards", title, rows };
  },
});

/** The figure also depends on the messages in flight, so it’s redrawn as time passes. */
export const forgery: typeof tracker = { ...tracker, current: true };

export interface Orders {
  readonly banks: readonly Bank[];
  /** The backups that found a false signature on the primary's proposal. */
  readonly rejectedBy: readonly NodeId[];
}

/** Shows which backups have caught the primary's forged request. */
export const orders = defineChecks<typeof logEvents>().defineMetric<readonly NodeId[]>({
  id: "orders",
  current: true,
  start: () => [],
  on: { log: { forged: (ids, _, { node }) => [...new Set([...ids, node!])] } },
  read: () => [],
  figure: (rejectedBy, world): Illustration<Orders> => ({
    type: "illustration",
    name: "pbft/orders",
    title: "Did c1 really sign that?",
    facts: { banks: banksIn(world, false).facts.banks, rejectedBy },
  }),
});
