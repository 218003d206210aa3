import type { StoreApi } from "zustand/vanilla";
import type { NodeFrame } from "../../worker/messages/frame.ts";
import type { PlanOption, Round, RoundResult } from "../../worker/messages/plan.ts";
import type { Plot } from "../../worker/messages/plots.ts";
import type {
  ClientOperation,
  Reply,
  Request,
  RequestTrace,
  TraceFormat,
  TraceQuery,
} from "../../worker/messages/index.ts";
import { challengeIn, isWorkshop, linkTo, linkToWorkshop, withSource } from "./routes.ts";
import { fitsLink, pack } from "./link.ts";
import { withPresentation } from "./presentation.ts";
import { formatRejection, getRejection, type Rejection } from "./rejection.ts";
import type { Simulation } from "./simulation.ts";
import type { AppearanceSlice } from "./slices/appearance.ts";
import type { ComparisonSlice } from "./slices/comparison.ts";
import type { NavigationSlice } from "./slices/navigation.ts";
import type { PresenterSlice } from "./slices/presenter.ts";
import type { SandboxSlice } from "./slices/sandbox.ts";
import type { SessionSlice } from "./slices/session.ts";

export type Queries = ReturnType<typeof createQueries>;

/** The slices of the page's state that are needed to build a link to the run. */
type State = AppearanceSlice &
  ComparisonSlice &
  NavigationSlice &
  PresenterSlice &
  SandboxSlice &
  SessionSlice;

type ReplyOf<K extends Reply["type"]> = Extract<Reply, { readonly type: K }>;

/**
 * Creates read-only queries for data that the worker sends only on request, such as scripts, exports, and histories.
 */
export function createQueries(simulation: Simulation, page: StoreApi<State>) {
  /**
   * Sends a request and returns its reply.
   *
   * @throws Error with a message for the user, if the reply isn't of the expected type.
   */
  const read = async <K extends Reply["type"]>(request: Request, is: K): Promise<ReplyOf<K>> => {
    const reply = await simulation.request(request);
    if (reply.type === is) return reply as ReplyOf<K>;
    const rejection = getRejection(reply);
    throw new Error(
      rejection ? formatRejection(rejection) : "The simulation sent an unexpected response.",
    );
  };

  /**
   * Returns the run's script up to the playhead, both as text and compressed for use in a URL.
   *
   * @throws Error with a message for the user.
   */
  const record = async (): Promise<{ readonly text: string; readonly packed: string }> => {
    const { text } = await read({ type: "record" }, "recording");
    return { text, packed: await pack(text) };
  };

  /**
   * Returns a branch's whole script, including the interventions after the playhead.
   *
   * @throws Error with a message for the user.
   */
  const branchScript = async (id: number): Promise<string> =>
    (await read({ type: "lane-script", id }, "recording")).text;

  return {
    record,
    branchScript,

    /**
     * Returns the URL hash of the run at the playhead, including any comparison and captions. A lecturer's link also
     * includes later interventions and the presentation settings.
     *
     * @throws Error with a message for the user.
     */
    async link(audience: "lecturer" | "class" = "class"): Promise<string> {
      const {
        manifest,
        presenter: present,
        level,
        captions,
        designSource,
        route,
        lecture,
      } = page.getState();
      if (!manifest) throw new Error("No lesson is open.");
      const isLecturer = audience === "lecturer";
      // A caption for a later moment is true only with the interventions that lead there.
      const ahead = isLecturer || Object.keys(captions).length > 0;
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
      const source = manifest.design ? designSource : null;
      const link = isWorkshop(route)
        ? linkToWorkshop(challengeIn(route), packed)
        : linkTo(manifest.scenario, packed);
      return withPresentation(withSource(link, source), {
        compared,
        captions,
        ...(isLecturer && { present, lecture }),
        ...(isLecturer && present && { level }),
      });
    },

    /**
     * Exports the trace up to the playhead in the given format.
     *
     * @throws Error with a message for the user.
     */
    async exportRun(as: TraceFormat): Promise<string> {
      return (await read({ type: "export", as }, "export")).text;
    },

    /** Simulates a round of a final challenge. Returns its result, or the reason why the worker couldn't. */
    async gradeRound(
      round: Round,
      options: readonly PlanOption[],
    ): Promise<RoundResult | Rejection> {
      const reply = await simulation.request({ type: "round", round, options });
      return reply.type === "round" ? reply.result : getRejection(reply)!;
    },

    /** Returns the state of every node one step before the playhead, or an empty list at the start of the run. */
    async before(): Promise<readonly NodeFrame[]> {
      const reply = await simulation.request({ type: "before" });
      return reply.type === "before" ? reply.nodes : [];
    },

    /**
     * Returns the client operations up to the playhead.
     *
     * @throws Error with a message for the user.
     */
    async history(): Promise<readonly ClientOperation[]> {
      return (await read({ type: "history" }, "history")).operations;
    },

    /**
     * Returns the path of one request through a design, or null if no request fits.
     *
     * @throws Error with a message for the user.
     */
    async trace(of: TraceQuery): Promise<RequestTrace | null> {
      return (await read({ type: "spans", of }, "spans")).trace;
    },

    /**
     * Returns the calls in the Workshop's program that sent a message, innermost first.
     *
     * @throws Error with a message for the user.
     */
    source: async (message: number) => (await read({ type: "source", message }, "source")).stack,

    /**
     * Returns what the Workshop's program has logged up to the playhead.
     *
     * @throws Error with a message for the user.
     */
    output: async () => (await read({ type: "output" }, "output")).lines,

    /** Returns the metrics' time series up to the playhead. */
    async plots(): Promise<readonly Plot[]> {
      const reply = await simulation.request({ type: "plots" });
      return reply.type === "plots" ? reply.plots : [];
    },
  };
}
