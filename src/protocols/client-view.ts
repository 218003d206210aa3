/** How the clients of {@link defineClient} show. */
import type { Message } from "../kernel/behavior.ts";
import { describeOperation, printValue } from "../kernel/operation.ts";
import type { MessageView, Presenter } from "../sdk/view/view.ts";
import { REFUSED, type ClientContext } from "./client.ts";
import { inMemory, onDisk, presenterOf, type ModeLook } from "./look.ts";

export const clientLook = {
  role: "client",
  tone: "client",
  shape: "rounded",
  means: "client",
} satisfies ModeLook;

/** @param message how the protocol's messages show */
export function clientPresenter(message: (message: Message) => MessageView): Presenter {
  return presenterOf<ClientContext>({
    modes: { idle: { ...clientLook, tone: "plain" }, busy: clientLook },
    notes: {},
    message,
    view(client, mode) {
      const { op, operation, target, attempts, knobs, queue } = client;
      const busy = mode !== "idle" && operation !== null;
      const caption = busy ? `${describeOperation(operation)} …` : outcomeOf(client);
      return {
        tone: clientLook.tone,
        ...(caption === undefined ? {} : { caption }),
        fields: [
          ...onDisk([
            "operations",
            op,
            "How many it has asked; the number is kept, so that none is used twice.",
          ]),
          ...inMemory(
            ["asks", target, "The server it takes for the right one to ask."],
            ["attempts", attempts, "How often it has asked for the present operation."],
            ["workload", workloadLabel(knobs)],
          ),
          ...inMemory({ waiting: queue.map(describeOperation).join(", ") || null }),
        ],
      };
    },
  });
}

/** Describes a client's workload in the inspector: off, light, on, or heavy. It's on in lessons without that setting. */
export function workloadLabel({ workload = "on" }: ClientContext["knobs"]): string {
  return workload === "busy" ? "heavy" : workload;
}

/** What became of its last operation. */
export function outcomeOf({ last }: Pick<ClientContext, "last">): string | undefined {
  if (!last) return undefined;
  const asked = describeOperation(last.operation);
  if (last.outcome !== "ok" && last.value === null) return `${asked} no answer`;
  if (last.outcome === "fail" || last.value === REFUSED) return `${asked} refused`;
  if (last.outcome === "unknown") return `${asked}: unknown`;
  return last.operation.f === "read" ? `${asked} = ${printValue(last.value)}` : `${asked} done`;
}
