/** How processes and their letters show. */
import { createLegend, createMessageRenderer, onDisk, createRenderer } from "#sdk";
import { help, logEvents } from "./text.ts";
import { readerOf, type Letter, type Process, type ProcessDisk } from "./machine.ts";
import { formatVector } from "./vector.ts";

const stateStyles = {
  informed: { role: "informed", tone: "follower", shape: "circle", legend: "knows of everybody" },
  partial: { role: "partial", tone: "candidate", shape: "dashed", legend: "has not heard of all" },
} as const;

const messages = {
  Letter: {
    glyph: "square",
    tone: "leader",
    label: ({ event, vector }: Letter) => `${event}: ${formatVector(vector)}`,
    legend: "letter, with the clock of its sending",
  },
} as const;

/** What its disk tells, whether it is up or down. */
function known({ vector = {}, recent = [] }: Partial<ProcessDisk>) {
  const clock = formatVector(vector);
  const events = recent.map(({ event, vector: at }) => `${event} (${formatVector(at)})`);
  return {
    badge: { text: clock, title: `vector clock: (${clock})` },
    cells: events.slice(-4).map((title) => {
      const [text = ""] = title.split(" ");
      return { text, epoch: text.charCodeAt(0) % 8, settled: true, title };
    }),
    fields: onDisk({ VC: clock, "last events": events.join(" ") || "none" }),
  };
}

export const renderer = createRenderer<Process, ProcessDisk>({
  body: "server",
  stateStyles,
  logEvents,
  help,
  message: createMessageRenderer<Letter>(messages),
  view(process) {
    const { fields, ...shown } = known(process);
    const reader = readerOf(process, process.letters);
    const next = onDisk({ "next letter to": reader });
    return { ...shown, caption: `writes to ${reader} next`, fields: [...fields, ...next] };
  },
  down: known,
});

export const legend = createLegend([stateStyles], messages);
