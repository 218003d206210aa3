/** Trace events as lines that people read: a few words, and a sentence at both levels. */
import type { Message } from "../kernel/behavior.ts";
import type { Finding } from "../kernel/monitor.ts";
import { describeOperation, printValue } from "../kernel/operation.ts";
import type { Scenario } from "../kernel/scenario.ts";
import { printIntervention } from "../kernel/script-text.ts";
import { tellSpan } from "../kernel/time.ts";
import type { DropReason, TraceEvent, TraceEventOf } from "../kernel/trace.ts";
import type { MessageView, Narration, Presenter } from "../kernel/view.ts";
import { plural } from "../text/plural.ts";
import type { TraceRow } from "../wire/frame.ts";

/** The longest line of script that a sentence quotes, in characters. */
const MOST = 160;

type Told = Pick<TraceRow, "label" | "simple" | "expert" | "weight"> &
  Partial<
    Pick<
      TraceRow,
      | "source"
      | "mark"
      | "cut"
      | "control"
      | "glyph"
      | "tone"
      | "at"
      | "of"
      | "mode"
      | "outcome"
      | "began"
      | "name"
      | "verdict"
      | "intervention"
    >
  >;

const LOST: Readonly<
  Record<DropReason, { readonly word: string; readonly simple: string; readonly expert: string }>
> = {
  lost: {
    word: "lost",
    simple: "It got lost on the way.",
    expert: "The link's loss took it.",
  },
  cut: {
    word: "cut off",
    simple: "The way is cut.",
    expert: "The direction is cut, and a cut loses messages as it does datagrams.",
  },
  crashed: {
    word: "nobody there",
    simple: "Nobody was there to take it.",
    expert: "The receiver is down.",
  },
  hand: {
    word: "lost",
    simple: "You took it away.",
    expert: "Dropped by hand.",
  },
  timeout: {
    word: "timed out",
    simple: "It had waited so long that its sender gave up.",
    expert: "Its connection timed out, with all that waited in it.",
  },
  reset: {
    word: "connection ended",
    simple: "It was still waiting when one of the two crashed.",
    expert: "A crash ended its connection, with all that waited in it.",
  },
};

/** Why a message waits at its sender. */
const STALLED: Readonly<Record<TraceEventOf<"stalled">["data"]["by"], Level>> = {
  link: {
    simple: "The way is blocked.",
    expert: "The direction is stalled; TCP keeps the message.",
  },
  acknowledgements: {
    simple: "The way back is blocked, so its sender cannot tell what has arrived.",
    expert: "The way back is stalled. Without acknowledgements TCP sends nothing new.",
  },
  backoff: {
    simple: "The way is free again, but its sender has not tried it yet.",
    expert: "The link is healed, but TCP's next retransmission is not due yet.",
  },
};

type Level = Pick<Told, "simple" | "expert">;

const VERDICTS: Readonly<Record<Finding["verdict"], string>> = {
  holds: "holds",
  violated: "violated",
  unknown: "unknown",
};

/** Makes the rows of one scenario's traces. */
export class Rows {
  private readonly kinds: ReadonlyMap<string, Presenter | undefined>;
  private readonly messages = new WeakMap<Message, MessageView>();

  constructor(private readonly scenario: Scenario) {
    this.kinds = new Map(scenario.nodes.map((node) => [node.id, scenario.presenters[node.kind]]));
  }

  /** How a message shows, as its sender's kind presents it. */
  messageView(from: string, message: Message): MessageView {
    let view = this.messages.get(message);
    if (!view) {
      view = this.kinds.get(from)?.message(message) ?? {
        glyph: "circle",
        tone: "plain",
        label: message.type,
        fields: [],
      };
      this.messages.set(message, view);
    }
    return view;
  }

  row(event: TraceEvent): TraceRow {
    const { id, time, node, peer, message, cause } = event;
    const kind = isInitial(event) ? "initial" : event.kind;
    return { id, time, kind, node, peer, message, cause, ...this.describe(event) };
  }

  private describe(event: TraceEvent): Told {
    const node = event.node ?? "";
    switch (event.kind) {
      case "boot":
        return plain(`${node} starts`, `${node} starts.`);
      case "send":
      case "duplicate":
      case "deliver":
      case "held":
        return this.describeMessage(event);
      case "stalled":
      case "resent":
        return this.describeWaiting(event);
      case "retransmit": {
        const { waiting, next } = event.data;
        const tried = `${node} tried again to reach ${event.peer ?? ""}, in vain.`;
        const then =
          next === null ? "It was the last try." : `The next try is in ${tellSpan(next)}.`;
        return {
          ...plain("retransmits in vain", `${tried} ${then}`),
          expert: `${node}'s retransmission to ${event.peer ?? ""} is not acknowledged; ${plural(waiting, "{n} message waits", "{n} messages wait")}. ${then}`,
        };
      }
      case "drop": {
        const { label, glyph, tone } = this.messageView(node, event.data.message);
        const why = LOST[event.data.reason];
        const told = `${node}'s ${label} to ${event.peer ?? ""} was lost.`;
        return {
          label: `${label} ${why.word}`,
          simple: `${told} ${why.simple}`,
          expert: `${told} ${why.expert}`,
          weight: "detail",
          glyph,
          tone,
          at: event.data.at,
        };
      }
      case "timer":
        return plain(`${event.data.label} rings`, `${node}'s ${event.data.label} rang.`);
      case "mode": {
        const { from, to } = event.data;
        const told =
          from === ""
            ? plain(to, `${node} begins as ${to}.`)
            : plain(`${from} → ${to}`, `${node} went from ${from} to ${to}.`);
        return { ...told, mode: event.data };
      }
      case "persist":
        return plain(
          `writes ${event.data.keys.join(", ")}`,
          `${node} wrote ${event.data.keys.join(", ")} to disk.`,
        );
      case "crash":
        return {
          ...plain(
            "crash",
            `${node} crashed: what it had in mind is gone, what it wrote down stays.`,
          ),
          expert: `${node} crashed: memory and timers are lost, its disk stays.`,
          weight: "event",
        };
      case "restart":
        return {
          ...plain(
            "restart",
            event.data.wiped
              ? `${node} is back, but everything it wrote down is gone.`
              : `${node} is back and reads what it wrote down.`,
          ),
          expert: event.data.wiped
            ? `${node} restarted with an empty disk.`
            : `${node} restarted from its disk.`,
          weight: "event",
        };
      case "pause":
        return {
          ...plain("paused", `${node} stands still; what comes for it waits.`),
          expert: `${node}'s process is paused: its timers and messages queue up, its clock runs on.`,
          weight: "event",
        };
      case "resume":
        return {
          ...plain("resumed", `${node} goes on and catches up.`),
          expert: `${node} resumed; what queued up is handled now, late.`,
          weight: "event",
        };
      case "call":
        return plain(
          `asks ${describeOperation(event.data.operation)}`,
          `${node} asks: ${describeOperation(event.data.operation)}.`,
        );
      case "return":
        return {
          ...this.describeReturn(event),
          outcome: event.data.outcome,
          began: event.data.began,
        };
      case "note": {
        const label = event.data.note.replaceAll("-", " ");
        const told = this.narrate(event);
        const described = told ?? plain(label, `${node}: ${label}.`);
        return { ...described, label: described.label ?? label, name: event.data.note };
      }
      case "intervention": {
        const text = clipped(printIntervention(event.data.what));
        if (isInitial(event)) return plain(text, `From the start: ${text}.`);
        return {
          ...(this.scenario.recorded
            ? plain(text, `Done to the real system: ${text}.`)
            : plain(`you: ${text}`, `You did: ${text}.`)),
          weight: "event",
          intervention: event.data.what.do,
        };
      }
      case "verdict": {
        const { monitor, finding, promised } = event.data;
        const known = this.scenario.monitors.find((each) => each.id === monitor);
        const title = known ? known.title : monitor;
        const lead = leadOf(title, finding.verdict, promised);
        return {
          label: `${title}: ${VERDICTS[finding.verdict]}`,
          verdict: finding.verdict,
          simple: join(lead, finding.simple),
          expert: join(lead, finding.expert),
          weight: "turn",
        };
      }
      case "remark":
        return {
          label: event.data.word,
          name: event.data.word,
          simple: event.data.simple,
          expert: event.data.expert,
          weight: "event",
        };
      case "fault":
        return {
          label: "fault",
          simple: `${node} broke down by itself: a mistake in its program.`,
          expert: `${node}'s protocol machine threw: ${event.data.error}.`,
          weight: "turn",
        };
    }
  }

  private narrate(event: TraceEventOf<"note">): Narration | null {
    const node = event.node ?? "";
    return this.kinds.get(node)?.narrate(event.data.note, event.data.about ?? {}, node) ?? null;
  }

  private describeMessage(
    event:
      | TraceEventOf<"send">
      | TraceEventOf<"duplicate">
      | TraceEventOf<"deliver">
      | TraceEventOf<"held">,
  ): Told {
    const sender = event.kind === "deliver" ? event.peer! : event.node!;
    const receiver = event.kind === "deliver" ? event.node! : event.peer!;
    const { label, mark, control, glyph, tone } = this.messageView(sender, event.data.message);
    const sentence = {
      send: `${sender} sent ${label} to ${receiver}.`,
      duplicate: `The network made a copy of ${sender}'s ${label} to ${receiver}.`,
      deliver: `${receiver} got ${label} from ${sender}.`,
      held: `${sender}'s ${label} has come to ${receiver} and waits for your hand.`,
    }[event.kind];
    const copied = event.kind === "duplicate" ? { of: event.data.of } : {};
    const marked = event.kind === "send" && mark !== undefined ? { mark } : {};
    const told = { simple: sentence, expert: sentence, weight: "detail" } as const;
    return { label, ...told, glyph, tone, ...copied, ...marked, ...(control && { control }) };
  }

  private describeWaiting(event: TraceEventOf<"stalled"> | TraceEventOf<"resent">): Told {
    const { label, glyph, tone } = this.messageView(event.node!, event.data.message);
    const message = `${event.node!}'s ${label} to ${event.peer!}`;
    if (event.kind === "resent") {
      const told = `${message} sets out again, ${tellSpan(event.data.waited)} after it was sent.`;
      const expert = `A retransmission gets through: ${told}`;
      return { ...plain(`${label} resent`, told), expert, glyph, tone };
    }
    const why = STALLED[event.data.by];
    const waits = plain(`${label} waits`, `${message} waits. ${why.simple}`);
    return { ...waits, expert: `${message} waits. ${why.expert}`, glyph, tone };
  }

  private describeReturn(event: TraceEventOf<"return">): Told {
    const { operation, outcome, value, began, about } = event.data;
    const asked = describeOperation(operation);
    const after = tellSpan(event.time - began);
    const reason = tellReason(about ?? {});
    const answered = about?.["answered"];
    const node = event.node!;
    // A trace's span that fails may have had its effect all the same.
    const isSpan = this.scenario.recorded?.facts.model === "none";
    switch (outcome) {
      case "ok": {
        const shown = printValue(value);
        const told =
          operation.f === "read"
            ? {
                label: `${asked} = ${shown}`,
                simple: `${node} read ${operation.key ?? ""} = ${shown}, after ${after}.`,
                expert: `${node} read ${operation.key ?? ""} = ${shown}, acknowledged after ${after}.`,
              }
            : {
                label: `${asked} done`,
                simple: `${node}'s ${asked} is done, after ${after}.`,
                expert: `${node}'s ${asked} is done, acknowledged after ${after}.`,
              };
        return { ...told, weight: "event", tone: "client" };
      }
      case "fail":
        if (answered === false)
          return {
            label: `${asked} unanswered`,
            simple: `${node} asked “${asked}” and got no answer${reason}.`,
            expert: `${node}'s ${asked} timed out after ${after}${reason}; it certainly had no effect.`,
            weight: "event",
          };
        // Where the client does not say whether anybody answered, it is no refusal that we know of.
        return {
          label: `${asked} ${answered === true ? "refused" : "failed"}`,
          simple: `${node} asked “${asked}” in vain${reason}.`,
          expert: `${node}'s ${asked} failed after ${after}${reason}${isSpan ? "" : "; it certainly had no effect"}.`,
          weight: "event",
        };
      case "unknown":
        return {
          label: answered === true ? `${asked} outcome unknown` : `${asked} unanswered`,
          simple: `${node} asked “${asked}” and never learned whether it happened${reason}.`,
          expert: `${node}'s ${asked} ended without a definite answer after ${after}${reason}; it may have had its effect, may still, or never.`,
          weight: "event",
        };
    }
  }
}

function isInitial(event: TraceEvent): boolean {
  return event.kind === "intervention" && event.data.initially === true;
}

/** A title may be a name (“Election safety”) or a sentence (“No key is lost”), so it stands apart. */
function leadOf(title: string, verdict: Finding["verdict"], promised: boolean): string {
  if (verdict === "holds") return `Kept again: ${title}.`;
  if (verdict === "unknown" && promised) return `Not decided: ${title}.`;
  return promised ? `Promise broken: ${title}.` : `Not promised, and not kept: ${title}.`;
}

/** The trace has its reasons in English; `{0}` is the node that was asked. */
function tellReason({ reason, coordinator }: Readonly<Record<string, unknown>>): string {
  if (typeof reason !== "string") return "";
  // A real system's error may end with a full stop of its own.
  return `: ${reason.replace("{0}", String(coordinator)).replace(/\.$/, "")}`;
}

function plain(label: string, sentence: string): Told {
  return { label, simple: sentence, expert: sentence, weight: "detail" };
}

function join(lead: string, more: string | undefined): string {
  return more === undefined ? lead : `${lead} ${more}`;
}

/** A partition of a thousand nodes names them all; the script keeps it, a sentence need not. */
function clipped(line: string): string {
  return line.length <= MOST ? line : `${line.slice(0, MOST)} …`;
}
