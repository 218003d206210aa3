import type { StoreApi } from "zustand/vanilla";
import type { NodeFrame } from "../../worker/messages/frame.ts";
import type { Plot } from "../../worker/messages/plots.ts";
import type { ClientOperation, Reply, Request, TraceFormat } from "../../worker/messages/index.ts";
import { linkTo } from "./routes.ts";
import { fitsLink, pack } from "./link.ts";
import { withPresentation } from "./presentation.ts";
import { asSentence, refusalIn } from "./rejection.ts";
import type { Simulation } from "./simulation.ts";
import type { AppearanceSlice } from "./slices/appearance.ts";
import type { ComparisonSlice } from "./slices/comparison.ts";
import type { PresenterSlice } from "./slices/presenter.ts";
import type { SessionSlice } from "./slices/session.ts";

export type Queries = ReturnType<typeof createQueries>;

/** The slices that a link to the run includes. */
type State = AppearanceSlice & ComparisonSlice & PresenterSlice & SessionSlice;

type ReplyOf<K extends Reply["type"]> = Extract<Reply, { readonly type: K }>;

/** Reads from the run what its frames do not carry: recordings, exports, histories. It changes nothing. */
export function createQueries(simulation: Simulation, page: StoreApi<State>) {
  /** @throws Error with a sentence */
  const read = async <K extends Reply["type"]>(request: Request, is: K): Promise<ReplyOf<K>> => {
    const reply = await simulation.request(request);
    if (reply.type === is) return reply as ReplyOf<K>;
    const refusal = refusalIn(reply);
    throw new Error(refusal ? asSentence(refusal) : "The simulation sent an unexpected response.");
  };

  /** The recording up to the playhead: its text, and packed for a link. @throws Error with a sentence */
  const record = async (): Promise<{ readonly text: string; readonly packed: string }> => {
    const { text } = await read({ type: "record" }, "recording");
    return { text, packed: await pack(text) };
  };

  /** The script of a whole lane, with what is still to come in it. @throws Error with a sentence */
  const branchScript = async (id: number): Promise<string> =>
    (await read({ type: "lane-script", id }, "recording")).text;

  return {
    record,
    branchScript,

    /**
     * The address of the run at the playhead, from its `#` on, with the run beside it. A lecturer's also carries what is still to come,
     * and how it is presented. @throws Error with a sentence
     */
    async link(audience: "lecturer" | "class" = "class"): Promise<string> {
      const { manifest, presenter: present, level, captions } = page.getState();
      if (!manifest) throw new Error("No lesson is open.");
      const ahead = audience === "lecturer";
      const { text } = await read({ type: "record", ahead }, "recording");
      const packed = await pack(text);
      if (!fitsLink(text, packed))
        throw new Error("This run is too long for a link. Save its script instead.");
      let { compared } = page.getState();
      if (compared && "branch" in compared.beside)
        compared = {
          ...compared,
          beside: { packed: await pack(await branchScript(compared.beside.branch)) },
        };
      return withPresentation(linkTo(manifest.scenario, packed), {
        compared,
        ...(ahead && { present, captions }),
        ...(ahead && present && { level }),
      });
    },

    /** The trace up to the playhead, written for another program. @throws Error with a sentence */
    async exportRun(as: TraceFormat): Promise<string> {
      return (await read({ type: "export", as }, "export")).text;
    },

    /** All nodes as they were one step before the playhead; none at the beginning. */
    async before(): Promise<readonly NodeFrame[]> {
      const reply = await simulation.request({ type: "before" });
      return reply.type === "before" ? reply.nodes : [];
    },

    /** Client operations up to the playhead. @throws Error with a sentence */
    async history(): Promise<readonly ClientOperation[]> {
      return (await read({ type: "history" }, "history")).operations;
    },

    /** What the meters have measured up to the playhead, as curves. */
    async plots(): Promise<readonly Plot[]> {
      const reply = await simulation.request({ type: "plots" });
      return reply.type === "plots" ? reply.plots : [];
    },
  };
}
